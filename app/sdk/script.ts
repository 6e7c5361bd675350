/** `lockstep.js`. A classic script: a module from another origin needs a header that not every host sends, and no disk. */
import { define } from "./element.ts";
import { connect, mount } from "./embed.ts";

define();
Object.assign(globalThis, { Lockstep: { mount, connect } });
