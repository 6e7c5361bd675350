/** The entry under "More controls" that opens the description of a cluster. */
import { use } from "react";
import { DescribeButton } from "../../views/live/describe/button.tsx";
import { CloseMore } from "../../views/live/stack/more.tsx";

export default function DescribeEntry() {
  return <DescribeButton onClose={use(CloseMore)} />;
}
