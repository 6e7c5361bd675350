import { expect, it } from "vitest";
import { LeaseRevokeRequest, PutRequest } from "../../systems/etcd/core/api/messages.ts";
import { readMessage } from "./protojson.ts";

it("names the field whose value is wrong, as etcd 3.7.4 does", () => {
  expect(() => readMessage(PutRequest, '{"key":"Zm9v","value":"smFsy"}')).toThrow(
    'invalid value for bytes field value: "smFsy"',
  );
  expect(() => readMessage(LeaseRevokeRequest, '{"ID":"4d2"}')).toThrow('invalid value for int64 field ID: "4d2"');
});
