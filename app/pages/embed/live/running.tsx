import { Notices } from "../../../views/panels/notices.tsx";
import { Stage } from "../../../views/cluster/stage.tsx";

export default function Running() {
  return (
    <>
      <Stage />
      <Notices />
    </>
  );
}
