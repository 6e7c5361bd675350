import css from "../../views/external/outside.module.css";
import { useWords } from "../../views/external/words.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { answer, useQuestion } from "./asking.ts";

export function QuestionDialog() {
  const words = useWords();
  const harm = useQuestion(({ question }) => question?.harm);
  if (harm === undefined) return null;
  const [title, says, deed] = words.harms[harm];
  return (
    <Dialog title={title} close={words.close} onClose={() => answer(false)}>
      <p>{says}</p>
      <div className={css["answers"]}>
        <Button look="solid" onClick={() => answer(true)}>
          {deed}
        </Button>
        <Button onClick={() => answer(false)}>{words.cancel}</Button>
      </div>
    </Dialog>
  );
}
