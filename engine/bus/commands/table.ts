/** Every command with its metadata. A simulation needs only `handlers.ts`, which keeps the workers small. */
import type { CommandType } from "../command.ts";
import type { MetadataTable } from "./entry.ts";
import { HANDLERS } from "./handlers.ts";
import { CLIENTS_METADATA } from "./metadata/clients.ts";
import { CLOCKS_METADATA } from "./metadata/clocks.ts";
import { DISKS_METADATA } from "./metadata/disks.ts";
import { LIFECYCLE_METADATA } from "./metadata/lifecycle.ts";
import { LINKS_METADATA } from "./metadata/links.ts";
import { MEMBERS_METADATA } from "./metadata/members.ts";
import { MESSAGES_METADATA } from "./metadata/messages.ts";
import { OUTSIDE_METADATA } from "./metadata/outside.ts";
import { SITES_METADATA } from "./metadata/sites.ts";

const METADATA = {
  ...LIFECYCLE_METADATA,
  ...CLIENTS_METADATA,
  ...LINKS_METADATA,
  ...DISKS_METADATA,
  ...CLOCKS_METADATA,
  ...MESSAGES_METADATA,
  ...MEMBERS_METADATA,
  ...OUTSIDE_METADATA,
  ...SITES_METADATA,
};

type Merged = {
  readonly [Type in CommandType]: (typeof HANDLERS)[Type] &
    (typeof METADATA extends Record<Type, infer Own> ? Own : unknown);
};

export const COMMANDS = Object.fromEntries<object>(
  Object.entries<object>(HANDLERS).map(([type, handler]) => [
    type,
    { ...handler, ...METADATA[type as keyof typeof METADATA] },
  ]),
) as Merged satisfies MetadataTable;
