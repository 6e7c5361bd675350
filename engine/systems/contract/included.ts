/** Looks up a system. An exported copy of the player contains only the systems that its stories use. */
export function includedSystem<Name extends string, System>(table: Readonly<Record<Name, System>>, name: Name): System {
  if (name in table) return table[name];
  throw new Error(`This copy of Lockstep was exported without ${name}; export it again with this story`);
}
