import { LockHeadline } from "../../../views/lock/headline.tsx";
import { LockStage } from "../../../views/lock/stage.tsx";
import css from "./running.module.css";

export default function LockSubject() {
  return (
    <>
      <LockHeadline />
      <div className={css["subject"]}>
        <LockStage />
      </div>
    </>
  );
}
