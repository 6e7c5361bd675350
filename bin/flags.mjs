/** The flags that `lockstep` and `npm start` have in common. */
import { parseArgs } from "node:util";

const GATEWAY_FLAGS = ["ports", "cert-file", "key-file", "allow-host"];

/**
 * Parses the flags. Exits after printing `--help` or a usage error.
 *
 * @param {string[]} args
 * @param {string} help
 * @param {import("node:util").ParseArgsConfig["options"]} more the program's own flags
 * @param {string} [operand] the name of the one argument that the program needs besides its flags
 */
export function readFlags(args, help, more, operand) {
  try {
    /** @type {{ values: Record<string, unknown>, positionals: string[] }} */
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: operand !== undefined,
      options: {
        help: { type: "boolean", short: "h" },
        open: { type: "boolean", default: true },
        port: { type: "string", short: "p" },
        gateway: { type: "boolean" },
        ...Object.fromEntries(GATEWAY_FLAGS.map((flag) => [flag, { type: "string" }])),
        "allow-host": { type: "string", multiple: true },
        ...more,
      },
      allowNegative: true,
    });
    const gateway = values["gateway"] === true;
    const stray = GATEWAY_FLAGS.find((flag) => flag in values && !gateway);
    if (stray !== undefined) throw new Error(`--${stray} needs --gateway`);
    if (values["help"] === true) {
      process.stdout.write(`${help}\n`);
      return process.exit(0);
    }
    if (operand !== undefined && gateway) throw new Error(`--gateway cannot be used with a ${operand}`);
    if (operand !== undefined && positionals.length !== 1)
      throw new Error(`Expected one ${operand}, but got ${positionals.length}`);
    return { gateway, port: portOf(values["port"]), open: values["open"] === true, more: values, positionals };
  } catch (error) {
    const [sentence] = String(error instanceof Error ? error.message : error).split(/\.\s/, 1);
    process.stderr.write(`${sentence}.\n\n${help}\n`);
    return process.exit(2);
  }
}

/** @param {unknown} given */
function portOf(given) {
  if (typeof given !== "string") return undefined;
  if (/^\d+$/.test(given) && Number(given) <= 65_535) return Number(given);
  throw new Error(`--port ${given}: the port must be a number from 0 to 65535`);
}
