import type { ComponentProps } from "react";
import css from "./controls.module.css";

type Props = Omit<ComponentProps<"button">, "className"> & {
  /** `solid` is the primary action, and `quiet` a secondary one. */
  readonly look?: "solid" | "quiet" | undefined;
  /** For an icon-only button, which needs an `aria-label`. */
  readonly square?: boolean;
};

export function Button({ look, square, type = "button", ...rest }: Props) {
  return (
    <button
      {...rest}
      type={type === "submit" ? "submit" : "button"}
      className={css["button"]}
      data-look={look}
      data-square={square === true ? "" : undefined}
      title={square === true ? (rest.title ?? rest["aria-label"]) : rest.title}
    />
  );
}
