/** Describes the register's requests and responses for display. */
import type { RegisterMessage, Response } from "../../replica/protocol.ts";
import type { RegisterAnswer, RegisterRequest } from "../../replica/register.ts";
import { type Described, plain } from "../contract/describe.ts";
import type { CallInfo } from "../contract/system.ts";

export function describeRegister(data: unknown): Described {
  const message = data as RegisterMessage | Response;
  if (message.type === "request") {
    const body = message.body as RegisterRequest;
    return plain("request", 0, {
      request: message.request,
      ...(body.type === "write" ? { value: body.value } : { reads: "value" }),
    });
  }
  if (message.type === "answer")
    return plain("response", 0, { request: message.request, value: (message.answer as RegisterAnswer).value ?? "" });
  return plain("response", 0, { request: message.request, rule: message.why.rule });
}

export function callIn(data: unknown): CallInfo {
  const { type, request } = data as RegisterMessage | Response;
  return { name: type, number: request };
}
