/** Shown while the console is empty, and offered under it. */
export const EXAMPLE_COMMANDS = [
  "put greeting hello",
  'get "" --prefix',
  "endpoint status --cluster -w table",
  "member list -w table",
];
