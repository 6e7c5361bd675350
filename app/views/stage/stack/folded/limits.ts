const MOST = { clients: 4, members: 9 };

/** Each client needs a column, and each server a place in the strip. */
export const canFold = ({ clients, members }: typeof MOST): boolean =>
  clients <= MOST.clients && members <= MOST.members;
