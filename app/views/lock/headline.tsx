import { useVerdict } from "../cluster/lock-headline.tsx";
import { Headline } from "../sandbox/parts.tsx";

/** Says who holds the lock. At the end of a run it also offers what to do next. */
export function LockPageHeadline() {
  const verdict = useVerdict();
  return (
    verdict && (
      <>
        <div role="status">
          <Headline title={verdict.title}>{verdict.detail}</Headline>
        </div>
        {verdict.next}
      </>
    )
  );
}
