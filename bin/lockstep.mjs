#!/usr/bin/env node
/** `npx lockstep`: serves the page that the package holds, and opens it. It needs nothing but Node. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { announce } from "./browser.mjs";
import { loadEngine } from "./engine.mjs";
import { readFlags, USUAL_PORT } from "./flags.mjs";
import { GATEWAY_HELP, openGateway } from "./gateway.mjs";
import { serve as serveSite } from "./server.mjs";

const HELP = `Usage: lockstep [--port N] [--no-open] [--gateway]
       lockstep etcd [flags] -- COMMAND …     a cluster for tests; see lockstep etcd --help

Serves Lockstep's page on 127.0.0.1, and opens it in your browser.

  -p, --port N    the port; 0 for any free one (default: ${USUAL_PORT}, or a free one if that is taken)
      --no-open   only print the address
  -v, --version   print the version
  -h, --help      print this help

${GATEWAY_HELP}`;

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const SITE = join(ROOT, "dist");

if (process.argv[2] === "etcd") process.exit(await (await loadEngine()).etcdCommand(process.argv.slice(3)));

const flags = readFlags(HELP, { version: { type: "boolean", short: "v" } });
if (flags.more["version"] === true) {
  process.stdout.write(`${JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")).version}\n`);
} else if (existsSync(join(SITE, "index.html")) && (!flags.gateway || existsSync(join(ROOT, "dist-gateway/page")))) {
  const serve = flags.gateway ? await openGateway(flags.more).catch(({ message }) => fail(message)) : serveSite;
  const address = serve(SITE, flags.port ?? USUAL_PORT);
  announce(
    await address.catch((error) => (flags.port === undefined ? serve(SITE, 0) : portRefused(error))),
    flags.open,
  );
} else {
  fail(
    `The page is not built. In a clone, run npm start${flags.gateway ? " -- --gateway" : ""}; from a git URL, install it with scripts allowed.`,
  );
}

/** @param {NodeJS.ErrnoException} error */
function portRefused({ code, message }) {
  const why = code === "EADDRINUSE" ? "is in use" : `cannot be used (${message})`;
  return fail(`Port ${flags.port} ${why}. Choose another, or --port 0 for any free one.`);
}

/**
 * @param {string} sentence
 * @returns {never}
 */
function fail(sentence) {
  process.stderr.write(`${sentence}\n`);
  process.exit(1);
}
