/** Validates a Lease's fields, with the API server's error messages. */
import type { Lease, LeaseSpec } from "./api.ts";

const SUBDOMAIN = String.raw`[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*`;
const IS_SUBDOMAIN = new RegExp(`^${SUBDOMAIN}$`);
const NOT_SUBDOMAIN_MESSAGE = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${SUBDOMAIN}')`;
const NAME_MAX = 253;

export function invalidValue(field: string, value: string | number, why: string): string {
  return `${field}: Invalid value: ${JSON.stringify(value)}: ${why}`;
}

export function validateCreate({ metadata: { name = "" }, spec }: Lease): readonly string[] {
  return [...validateName(name), ...validateSpec(spec)];
}

function validateName(name: string): readonly string[] {
  if (name === "") return ["metadata.name: Required value: name or generateName is required"];
  return [
    ...(name.length > NAME_MAX ? [`must be no more than ${NAME_MAX} characters`] : []),
    ...(IS_SUBDOMAIN.test(name) ? [] : [NOT_SUBDOMAIN_MESSAGE]),
  ].map((why) => invalidValue("metadata.name", name, why));
}

export function validateSpec({ leaseDurationSeconds = 1, leaseTransitions = 0 }: LeaseSpec): readonly string[] {
  const faults: string[] = [];
  if (leaseDurationSeconds <= 0)
    faults.push(invalidValue("spec.leaseDurationSeconds", leaseDurationSeconds, "must be greater than 0"));
  if (leaseTransitions < 0)
    faults.push(invalidValue("spec.leaseTransitions", leaseTransitions, "must be greater than or equal to 0"));
  return faults;
}
