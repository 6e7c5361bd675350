import css from "./stage.module.css";

/** The icon above a member's name: two bars if it is paused, or a cross if it has panicked. */
export default function LivenessMark({ panicked, disc }: { readonly panicked: boolean; readonly disc: number }) {
  const [r, h] = [disc * 0.13, disc * 0.24];
  return panicked ? (
    <path
      className={css["panicked"]}
      transform={`translate(0 ${-disc * 0.74})`}
      d={`M${-r} ${-r} ${r} ${r}M${r} ${-r} ${-r} ${r}`}
    />
  ) : (
    <path
      className={css["paused"]}
      d={`M${-disc * 0.12} ${-disc * 0.88}v${h}M${disc * 0.12} ${-disc * 0.88}v${h}`}
      strokeWidth={disc * 0.1}
    />
  );
}
