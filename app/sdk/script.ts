/** The entry point of `lockstep.js`. It is a classic script, because modules need CORS headers and fail from disk. */
import { define } from "./element.ts";
import { connect, mount } from "./embed.ts";

define();
Object.assign(globalThis, { Lockstep: { mount, connect } });
