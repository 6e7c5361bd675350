/** The lock programs and their code listings, as search results. */
import { LAB_SYSTEMS } from "../../../engine/api/lock-labs.ts";
import { CHINESE, ENGLISH } from "./messages.tsx";
import type { PageEntry } from "./rows.tsx";

/** The lock picker's label is a subtitle, because readers search for what they saw there. */
export const lockEntries = (): PageEntry[] =>
  LAB_SYSTEMS.filter((lock) => [ENGLISH, CHINESE].every(({ sandbox }) => sandbox.find(`lock.name.${lock}`))).map(
    (lock) => ({
      id: `lock/${lock}`,
      path: `cases/#${lock}`,
      kind: "lock",
      title: ({ sandbox }) => sandbox.find(`lab.system.${lock}`) ?? lock,
      subtitle: ({ sandbox }) => sandbox.find(`lock.name.${lock}`) ?? lock,
      about: ({ sandbox }) => sandbox.find(`lab.system.${lock}.about`) ?? "",
    }),
  );

/** Each language's name, and the etcd client that its listings use. */
const LISTINGS = [
  ["go", "Go", "clientv3"],
  ["java", "Java", "jetcd"],
  ["typescript", "TypeScript", "etcd3"],
  ["cli", "Shell", "etcdctl"],
] as const;

export const listingEntries = (): PageEntry[] =>
  LISTINGS.map(([id, language, library]) => ({
    id: `listing/${id}`,
    path: `?sandbox&story=three-clients-mended&debug=${id}`,
    kind: "listing",
    title: ({ listing }) => listing.title(language, library),
    about: ({ listing }) => listing.about,
  }));
