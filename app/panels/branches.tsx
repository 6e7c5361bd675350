/** The timeline's place for other futures. */
export default function Branches() {
  return null;
}
