import { LockPageHeadline } from "../../../views/lock/headline.tsx";
import { LockStage } from "../../../views/lock/stage.tsx";
import css from "./running.module.css";

export default function LockSubject() {
  return (
    <>
      <LockPageHeadline />
      <div className={css["subject"]}>
        <LockStage />
      </div>
    </>
  );
}
