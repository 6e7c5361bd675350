import { type ComponentType, lazy } from "react";

/** If it cannot be loaded, its links are left out. */
export const RealEtcd = lazy<ComponentType>(() => import("./real-etcd.tsx").catch(() => ({ default: () => null })));
