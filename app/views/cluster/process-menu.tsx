import type { ComponentProps } from "react";
import { useView } from "../../playback/store/use.ts";
import { ClientMenu } from "./client-menu.tsx";
import { MemberMenu } from "./member-menu.tsx";

/** The context menu of a cluster member or a lock client. */
export default function ProcessMenu(props: ComponentProps<typeof MemberMenu>) {
  const isClient = useView(({ clientIds }) => clientIds.includes(props.id));
  return isClient ? <ClientMenu {...props} /> : <MemberMenu {...props} />;
}
