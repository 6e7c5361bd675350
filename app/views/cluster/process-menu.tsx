import type { ComponentProps } from "react";
import { useView } from "../../playback/store/use.ts";
import { ClientMenu } from "./client-menu.tsx";
import { MemberMenu } from "./member-menu.tsx";

/** What can be done to one process now: to a member of the cluster, or to a client of a lab. */
export default function ProcessMenu(props: ComponentProps<typeof MemberMenu>) {
  const isClient = useView(({ clientIds }) => clientIds.includes(props.id));
  return isClient ? <ClientMenu {...props} /> : <MemberMenu {...props} />;
}
