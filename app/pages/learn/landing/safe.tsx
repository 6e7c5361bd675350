/** "Is my lock safe?": the tools that answer it, and when to use which. */
import { Say, Steps } from "./say.tsx";

const TESTS = { Go: "go test -count=1 ./...", Python: "pytest", Java: "mvn -q test", Node: "node --test" };

export function Safe() {
  return (
    <>
      <p>
        <Say what={({ safeAbout }) => safeAbout} />
      </p>
      <section>
        <h2>
          <Say what={({ editor }) => editor.title} />
        </h2>
        <p>
          <Say what={({ editor }) => editor.when} />
        </p>
        <code>npx --no-install lockstep check my-lock.ts</code>
        <p className="ways">
          <a className="button" href="../../?sandbox=locks&edit">
            <Say what={({ editor }) => editor.open} />
          </a>
        </p>
      </section>
      <section>
        <h2>
          <Say what={({ reportCard }) => reportCard.title} />
        </h2>
        <p>
          <Say what={({ reportCard }) => reportCard.when} />
        </p>
        <p className="ways">
          <a className="button" href="../../?sandbox=locks&find">
            <Say what={({ reportCard }) => reportCard.open} />
          </a>
        </p>
      </section>
      <section>
        <h2>
          <Say what={({ explore }) => explore.title} />
        </h2>
        <p>
          <Say what={({ explore }) => explore.when} />
        </p>
        <Steps of={({ explore }) => explore.steps} />
        <dl className="commands">
          {Object.entries(TESTS).map(([language, test]) => (
            <div key={language}>
              <dt>{language}</dt>
              <dd>
                <code>npx --no-install lockstep explore -- {test}</code>
              </dd>
            </div>
          ))}
        </dl>
        <p>
          <Say what={({ explore }) => explore.after} />
        </p>
      </section>
      <section>
        <h2>
          <Say what={({ gateway }) => gateway.title} />
        </h2>
        <p>
          <Say what={({ gateway }) => gateway.when} />
        </p>
        <code>npx --no-install lockstep --gateway</code>
      </section>
    </>
  );
}
