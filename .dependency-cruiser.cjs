/** The arrows of ARCHITECTURE.md: who may import whom. Checked by `./dev test`. */
const only = (name, from, to, comment) => ({
  name,
  comment,
  severity: 'error',
  from: { path: '^(src|generator|local|cli|workshop|model)/', pathNot: from },
  to: { path: to },
});

/** Tests may import whatever sets them up. */
const tests = '\\.(test|test-d|fixture)\\.tsx?$';
const never = (name, from, to) => ({
  name,
  severity: 'error',
  from: { path: from, pathNot: tests },
  to: { path: to },
});

const applications = '(shop|broker|analyst|admin)';

/** The folders that read files. */
const readers = '(change-sets|files|insurance/(sheets|plan-files|people-files))';

/** The plan as a document, and the insurance rules. Neither needs Bun, Node.js, or a package. */
const pure = '(plan|insurance/rules)';

/** The client's second entry point, which is bundled from the code of the command. */
const clientUndo = 'packages/planbase-client/undo\\.ts$';

module.exports = {
  forbidden: [
    {
      name: 'no-circular',
      comment: 'not even of types; but bundled scripts import the one that loads them',
      severity: 'error',
      from: { pathNot: '^src/web/generated/' },
      to: { circular: true },
    },
    {
      name: 'nothing-unresolved',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true, pathNot: '^bun(:|$)' },
    },
    never(
      'store-knows-no-insurance',
      '^src/(?!(insurance|handlers/insurance|web|roles)/)',
      '^src/(handlers/)?insurance/',
    ),
    only(
      'elysia-in-routes',
      '^(src/routes|generator/example)/',
      '^node_modules/(elysia|@elysiajs)/',
      'only src/routes imports Elysia',
    ),
    only('ioredis-in-store', '^src/store/', '^node_modules/ioredis/', 'only src/store imports ioredis'),
    only(
      'elasticsearch-in-es',
      '^src/es/',
      '^node_modules/@elastic/',
      'only src/es imports the Elasticsearch client',
    ),
    only(
      'rascal-in-messaging',
      '^src/(relay|consumers|dead-letters)/',
      '^node_modules/(rascal|amqplib)/',
      'only src/relay, src/consumers and src/dead-letters import Rascal',
    ),
    only(
      'opentelemetry-in-otlp',
      '^src/tracing/otlp\\.ts$',
      '^node_modules/@opentelemetry/',
      'only src/tracing/otlp.ts, which is loaded when traces are on',
    ),
    only(
      'jose-in-auth',
      '^(src/auth|local|cli|workshop)/|\\.test\\.ts$',
      '^node_modules/jose/',
      'only src/auth verifies tokens',
    ),
    {
      name: 'nothing-imports-a-route',
      severity: 'error',
      comment: 'a restore borrows the validators, to refuse what the contract does not know',
      from: {
        path: '^src/',
        pathNot:
          '^src/(routes/|roles/api\\.ts$|handlers/|web/|plan/|writes/|change-sets/|insurance/(?!markets/|places/)|maintenance/backup/unknown-records\\.ts$)',
      },
      to: { path: '^src/routes/' },
    },
    {
      name: 'handlers-see-types-only',
      comment: 'handlers implement the generated interface; they never see the router or the protocol layer',
      severity: 'error',
      from: { path: '^src/handlers/' },
      to: {
        path: '^src/routes/',
        pathNot:
          '^src/routes/(generated/(handlers|problems|types)|answer)\\.ts$|^src/routes/generated/validators\\.js$',
      },
    },
    {
      name: 'store-and-es-are-leaves',
      severity: 'error',
      from: { path: '^src/(store|es|auth)/' },
      to: { path: '^src/(routes|handlers|relay|consumers|maintenance)/' },
    },
    {
      name: 'audit-compares-only',
      comment: 'it judges what the others do, and takes nothing from them but what a document is',
      severity: 'error',
      from: { path: '^src/maintenance/audit/' },
      to: { path: '^src/(routes|handlers|relay|consumers|auth|roles|commands)/' },
    },
    {
      name: 'metrics-are-a-leaf',
      severity: 'error',
      from: { path: '^src/metrics/' },
      to: { path: '^src/', pathNot: '^src/metrics/' },
    },
    {
      name: 'generator-knows-no-plans',
      severity: 'error',
      from: { path: '^generator/' },
      to: { path: '^(src|local|cli|workshop|test|bench|model|contracts|load)/' },
    },
    only(
      'readers-in-clients',
      `^(src/(${pure}|${readers}|web)|local|cli|workshop)/`,
      `^src/(${readers})/`,
      'only clients convert files: the service must not depend on what a file makes slow',
    ),
    {
      name: 'readers-run-in-browsers',
      comment: 'so they need no engine, no modules of Node.js, and nothing else of this project that does',
      severity: 'error',
      from: { path: `^src/(${readers}|writes)/`, pathNot: '\\.(test|fixture)\\.ts$' },
      to: {
        path: '^(src/|node:)|^[a-z_/]+$',
        pathNot: `^src/((${readers}|${pure}|json|writes)/|insurance/places/counties\\.ts$|lib/(count|days|describe-problem|entity-tag|explained-error|error-reason|group-by|narrow|groups|printable)\\.ts$|es/generated/tree\\.ts$|routes/generated/types\\.ts$)`,
      },
    },
    {
      name: 'production-knows-no-workbench',
      severity: 'error',
      from: { path: '^src/', pathNot: '\\.test\\.ts$' },
      to: { path: '^(local|cli|workshop|generator|test|bench|model)/' },
    },
    never('nothing-imports-compat', '^(?!compat/)', '^compat/'),
    never('cli-knows-no-workshop', '^cli/', '^workshop/'),
    {
      name: 'bench-knows-no-workshop',
      comment: 'the workshop runs the benchmarks, so they must not reach it, not even through test/support',
      severity: 'error',
      from: { path: '^bench/' },
      to: { path: '^workshop/', reachable: true },
    },
    never('local-knows-no-cli', '^local/', '^(cli|workshop)/'),
    // A dry run and `publish` must refuse exactly the lines that the API refuses, so one file borrows its reader.
    never('cli-knows-no-handlers', '^cli/(?!import/read-plan-line\\.ts)', '^src/handlers/'),
    never('commands-are-on-top', '^src/(?!commands/|main\\.ts)', '^src/(commands/|main\\.ts)'),
    never('roles-are-below-commands', '^src/(?!commands/|roles/)', '^src/roles/'),
    never('markets-are-below-handlers', '^src/insurance/markets/', '^src/(handlers|relay|consumers)/'),
    // The generated tree of a plan's objects only restates the contract.
    never(
      'clients-know-no-engine',
      `^src/(${readers}|web)/`,
      '^src/(handlers|store|es(?!/generated/tree\\.ts$)|insurance/markets)/',
    ),
    never(
      'quoting-is-pure',
      '^src/insurance/quoting/',
      `^(?!src/(${pure}/|insurance/(quoting/|places/(?!load-))|lib/(days|failure|group-by)\\.ts$|routes/generated/types\\.ts$))`,
    ),
    never(
      'published-knows-no-engine',
      `^(?!${clientUndo})(src/insurance/published|packages)/`,
      `^src/(handlers|store|es|insurance/markets|${readers}|web)/`,
    ),
    never(
      'client-stands-alone',
      `^(?!${clientUndo})packages/planbase-client/`,
      `^((src|cli|local)/|${clientUndo})`,
    ),
    never('sheets-know-no-layout', '^src/insurance/sheets/', '^src/insurance/(plan|people)-files/'),
    never('plans-know-no-people', '^src/insurance/plan-files/', '^src/insurance/people-files/'),
    never('people-know-no-plan-files', '^src/insurance/people-files/', '^src/insurance/plan-files/'),
    never('nothing-imports-the-page', '^(src/(?!web/)|cli/|local/|packages/)', '^src/web/'),
    never('address-is-pure', '^src/web/address/', `^(?!src/(web/address|${pure})/)`),
    {
      name: 'applications-stand-apart',
      comment: 'what two of them need belongs in src/web/ui or src/web/address',
      severity: 'error',
      from: { path: `^src/web/${applications}/` },
      to: { path: `^src/web/${applications}/`, pathNot: '^src/web/$1/' },
    },
    never(
      'applications-are-on-top',
      `^src/web/(?!${applications}/|(main|frame|tools)\\.tsx$)`,
      `^src/web/${applications}/`,
    ),
    never(
      'plan-and-rules-are-pure',
      `^src/${pure}/`,
      `^(?!src/(${pure}/|json/|lib/(count|count-typos|days|group-by|narrow|find-lowest)\\.ts$|routes/generated/types\\.ts$))`,
    ),
    {
      name: 'model-stands-alone',
      comment: 'the model tells what the code should do; it takes nothing from it',
      severity: 'error',
      from: { path: '^model/' },
      to: { path: '^(src|generator|local|cli|workshop)/' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['bun', 'import', 'node', 'default'],
    },
  },
};
