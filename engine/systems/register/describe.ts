/** Describes the register's requests and responses for display. */
import type { Request, Response } from "../../replica/protocol.ts";
import type { RegisterAnswer, RegisterRequest } from "../../replica/register.ts";
import { type Described, plain } from "../contract/describe.ts";
import type { CallNamed } from "../contract/system.ts";

export function describeRegister(data: unknown): Described {
  const said = data as Request | Response;
  if (said.type === "request") {
    const body = said.body as RegisterRequest;
    return plain("request", 0, {
      request: said.request,
      ...(body.type === "write" ? { value: body.value } : { reads: "value" }),
    });
  }
  if (said.type === "answer")
    return plain("response", 0, { request: said.request, value: (said.answer as RegisterAnswer).value ?? "" });
  return plain("response", 0, { request: said.request, rule: said.why.rule });
}

export function callIn(data: unknown): CallNamed {
  const { type, request } = data as Request | Response;
  return { name: type, number: request };
}
