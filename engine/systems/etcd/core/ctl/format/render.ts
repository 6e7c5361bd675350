/** Formats a response in the selected output format. */
import { unreachable } from "../../../../../base/assert.ts";
import { fields } from "./fields.ts";
import { json } from "./json.ts";
import { PANIC, type Printable, type Rendered, type Style } from "./printable.ts";
import { protobuf } from "./protobuf.ts";
import { simple } from "./simple.ts";
import { table } from "./table.ts";

export function render(shown: Printable, style: Style): Rendered {
  if (shown.type === "member-promote" && style.format !== "simple" && !style.rules.promoteInAllFormats) return PANIC;
  switch (style.format) {
    case "simple":
      return simple(shown, style);
    case "fields":
      return fields(shown, style);
    case "json":
      return json(shown, style);
    case "table":
      return table(shown, style);
    case "protobuf":
      return protobuf(shown, style);
    default:
      return unreachable(style.format);
  }
}
