/**
 * The `-w protobuf` printer. For lease responses, which clientv3 wraps in its own structs, only the embedded header can
 * be marshalled.
 */
import { unreachable } from "../../../../../base/assert.ts";
import { fromArray } from "../../api/bytes.ts";
import * as m from "../../api/messages.ts";
import { type Descriptor, encode } from "../../api/proto.ts";
import { PANIC, type Printable, type Rendered, type Style, text, UNSUPPORTED } from "./printable.ts";

export function protobuf(shown: Printable, { rules }: Style): Rendered {
  const bytes = <T>(of: Descriptor<T>, value: T) => text(fromArray(encode(of, value)));
  switch (shown.type) {
    case "get":
      return bytes(m.RangeResponse, shown.response);
    case "put":
      return bytes(m.PutResponse, shown.response);
    case "del":
      return bytes(m.DeleteRangeResponse, shown.response);
    case "txn":
      return bytes(m.TxnResponse, shown.response);
    case "watch":
      return bytes(m.WatchResponse, { ...shown.response, watchId: 0, cancelReason: "", fragment: false });
    case "revoke":
      // The real tool also prints the struct, including its pointer addresses.
      if (rules.googleProtobuf)
        return { type: "unsupported", why: "marshal unsupported for type *clientv3.LeaseRevokeResponse" };
      return bytes(m.LeaseRevokeResponse, shown.response);
    case "grant":
    case "time-to-live":
    case "leases":
    case "keep-alive":
      return shown.response.header === null ? PANIC : bytes(m.ResponseHeader, shown.response.header);
    case "alarm":
      return bytes(m.AlarmResponse, shown.response);
    case "auth-status":
      return bytes(m.AuthStatusResponse, shown.response);
    case "downgrade":
      return bytes(m.DowngradeResponse, shown.response);
    case "member-add":
      return bytes(m.MemberAddResponse, shown.response);
    case "member-remove":
      return bytes(m.MemberRemoveResponse, shown.response);
    case "member-update":
      return bytes(m.MemberUpdateResponse, shown.response);
    case "member-list":
      return bytes(m.MemberListResponse, shown.response);
    case "member-promote":
      return bytes(m.MemberPromoteResponse, shown.response);
    case "move-leader":
      return text("");
    case "auth-change":
      return bytes(m.AuthResponse, { header: shown.header });
    case "role-get":
      return bytes(m.AuthRoleGetResponse, shown.response);
    case "role-list":
      return bytes(m.AuthRoleListResponse, shown.response);
    case "user-get":
      return bytes(m.AuthUserGetResponse, shown.response);
    case "user-list":
      return bytes(m.AuthUserListResponse, shown.response);
    case "health":
    case "status":
    case "hash":
    case "snapshot":
    case "file-hash":
      return UNSUPPORTED;
    default:
      return unreachable(shown);
  }
}
