export const EN = {
  "lab.system.no-lock": "No lock",
  "lab.variant.no-lock.published": "read, add 1, write",
  "lock.none.no-lock": "No lock: nothing protects the counter",
};
