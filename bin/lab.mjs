/** `lockstep/lab` exists only inside `lockstep check`. This file tells someone who runs such a program in Node. */

/** @returns {never} */
function refuse() {
  throw new Error("This program uses lockstep/lab. Run it with: lockstep check FILE");
}

export const me = "";
export const servers = /** @type {string[]} */ ([]);
export const counter = { read: refuse, write: refuse };
export { refuse as critical, refuse as sleep, refuse as work };
