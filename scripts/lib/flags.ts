import { parseArgs, type ParseArgsConfig } from "node:util";
import { UserError } from "../../bin/errors.mjs";

/** @param usage printed for `--help`, and after a wrong flag */
export function parseFlags<Config extends ParseArgsConfig>(config: Config, usage: string) {
  if (config.args?.some((arg) => arg === "--help" || arg === "-h")) {
    console.log(usage);
    process.exit(0);
  }
  try {
    return parseArgs(config);
  } catch (error) {
    throw new UserError(`${(error as Error).message.split(/\.\s/, 1)[0]}.\n\n${usage}`);
  }
}

/**
 * Restores flags that npm took for its own. PowerShell drops the `--` of `npm start -- --port 80`; npm then sets
 * `npm_config_port=true` and passes only `80`.
 *
 * @param names of the flags without and with a value
 */
export function restoreFlags(
  args: string[],
  { switches, options }: { switches: string[]; options: string[] },
  env: NodeJS.ProcessEnv = process.env,
) {
  if (args.some((arg) => arg.startsWith("-"))) return args;
  const taken = (name: string) => env[`npm_config_${name.replaceAll("-", "_")}`];
  const isOn = (name: string) => (name.startsWith("no-") ? taken(name.slice(3)) === "" : taken(name) === "true");
  const detached = options.filter(isOn).map((name) => `--${name}`);
  if (detached.length > 1)
    throw new UserError(`npm consumed ${detached.join(" and ")}. Put -- before the flags; in PowerShell, use npm.cmd.`);
  return [
    ...switches.filter(isOn).map((name) => `--${name}`),
    ...options.filter((name) => taken(name) && !isOn(name)).map((name) => `--${name}=${taken(name)}`),
    ...detached,
    ...args,
  ];
}
