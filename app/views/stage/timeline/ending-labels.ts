/** How a real client lost its key. */
export const ENDING_LABELS = {
  en: {
    released: "Released",
    expired: "Expired",
    revoked: "Revoked",
    deleted: "Deleted",
    overwritten: "Overwritten",
    forgotten: "Not restored",
  },
  "zh-CN": {
    released: "已释放",
    expired: "已过期",
    revoked: "被撤销",
    deleted: "被删除",
    overwritten: "被覆盖",
    forgotten: "未恢复",
  },
};
