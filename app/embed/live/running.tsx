import { Notices } from "../../panels/notices.tsx";
import { Stage } from "../../scene/stage.tsx";

export default function Running() {
  return (
    <>
      <Stage />
      <Notices />
    </>
  );
}
