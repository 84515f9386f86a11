//! A failure names what is missing, has its line, and says what to do.

use faultline_foreign::host::{Call, Effect, Host, Stimulus};

const BUNDLE: &str = "npx esbuild FILE --bundle";
const OWN_FILE: &str = "is Faultline's library";

/// The failure of each program is in this line, and its reason has these words.
fn assert_explained(programs: &[(&str, u32, &str)]) {
    let host = faultline_engine::host();
    let mut wrong = String::new();
    for (program, line, words) in programs {
        let (reason, found_line) = failure(&*host, program);
        if !reason.contains(words) || found_line != Some(*line) {
            wrong += &format!("{program}\nfails in {found_line:?}: {reason}\n\n");
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

/// The reason and the line with which a program fails when it starts or gets its first line.
fn failure(host: &dyn Host, program: &str) -> (String, Option<u32>) {
    let mut node = host.instance().expect("the engine starts");
    let start = Stimulus::Start { program: program.into(), disk: Vec::new(), seed: 1 };
    for stimulus in [start, Stimulus::Line("{}".to_owned())] {
        if let Some(Effect::Fail { reason, line }) = node.call(&Call { now_us: 0, stimulus }).pop()
        {
            return (reason, line);
        }
    }
    panic!("it does not fail: {program}");
}

#[test]
fn what_is_not_a_function_is_named() {
    assert_explained(&[
        ("const a = { b: {} };\na.b.c(1, a);", 2, "TypeError: a.b.c is not a function"),
        ("const a = [];\na.map(String)\n  .uniq()\n  .join();", 3, ": a.map(…).uniq is not"),
        ("const a = {};\nconsole.log({ id: a.id(8).trim(), n: a });", 2, ": a.id is not"),
        ("const a = {};\nconsole.log(JSON.stringify(a.id(a)));", 2, ": a.id is not"),
        ("const a = {};\na.on('(', function () {\n  a.b();\n});", 2, ": a.on is not"),
        ("const a = {};\na.on('x', async (b) => {\n  a.b();\n});", 2, ": a.on is not"),
        ("const a = {};\na.on('x', b => a.b());", 2, ": a.on is not"),
        ("const a = {};\na.send(a, { type: 'x', ok: true, n: 1.5 });", 2, ": a.send is not"),
        ("const a = {}, type = 'x';\na[type](a);", 2, ": a[…] is not"),
        ("const a = {}, type = 'x';\na['y']();", 2, ": a[…] is not"),
        ("const a = {};\nif (a) a?.b(`${1})`, /[(]/);", 2, ": a.b is not"),
        ("const a = {};\r\n'ü🌍'; /* ( */ a.b();", 2, ": a.b is not"),
        ("\u{feff}let a; a();", 1, ": a is not a function"),
        ("const a = {};\n[1].map((b) => a.b(b));", 2, ": a.b is not"),
        ("const a = {};\na.b({ c: a.c, a });", 2, ": a.b is not"),
        ("const a = {};\nnew a.B(1);", 2, ": a.B is not"),
        ("const a = {};\nnew a;", 2, ": a is not a constructor"),
        ("const a = { c() {} };\na.b(a.c());", 2, ": a.c or a.b is not"),
        ("const a = {};\n(async () => { await 1;\n a.b(); })();", 3, ": a.b is not"),
    ]);
}

#[test]
fn what_the_simulator_lacks_of_node_is_named() {
    assert_explained(&[
        ("\ncrypto.scryptSync('a');", 2, "crypto.scryptSync is not a function. The simulator"),
        ("\nprocess.versions.node;", 2, "process.versions is missing. The simulator"),
        ("\nfetch('/');", 2, "fetch is not defined. The simulator"),
        ("\nDeno.stdin;", 2, "Deno is not defined. The simulator imitates Node"),
        ("\nimport { scrypt } from 'node:crypto';", 2, "'node:crypto' has no export 'scrypt'"),
        ("// 'net'\nimport net from 'net';", 2, "no module 'net' here. A simulated node has no"),
        ("\nimport 'https://example.org/a.ts';", 2, "downloads nothing"),
        ("\nimport { a } from './lib/a.js';", 2, BUNDLE),
        ("\nimport { a } from '../a.js';", 2, BUNDLE),
        ("\nrequire('uuid');", 2, BUNDLE),
        ("\nrequire('crypto').createHash('sha512');", 2, "does not have the hash 'sha512'"),
        ("const then = Date.now();\nwhile (Date.now() === then);", 2, "The clock stands still"),
    ]);
}

#[test]
fn a_program_that_expects_its_own_node_file_is_told_that_it_has_ours() {
    assert_explained(&[
        ("const Peer = require('./node');\nconst peer = new Peer();", 2, OWN_FILE),
        ("const {\n  Peer,\n} = require(\"./node.js\");\nnew Peer();", 4, OWN_FILE),
        ("const peer = require('./node');\npeer.handle('echo', () => {});", 2, OWN_FILE),
        ("const peer = require('./node');\npeer.kv.read(1);", 2, OWN_FILE),
        ("const Peer = require('./node');\nclass Echo extends Peer {}", 2, OWN_FILE),
        ("const peer = require('./node')();", 1, OWN_FILE),
        ("const { run } = require('./node');\nrun({});", 2, OWN_FILE),
        ("import Peer from './node.js';\nnew Peer();", 2, OWN_FILE),
        ("\nimport { Peer } from './node.js';", 2, OWN_FILE),
    ]);
    let (reason, _) = failure(&*faultline_engine::host(), "require('./node').on('a', () => {});");
    assert!(reason.contains("reads no messages") && reason.contains(OWN_FILE), "{reason}");
}

#[test]
fn typescript_is_recognised() {
    let lines = [
        "interface Echo { echo: string }",
        "export type Id = string;",
        "import type { Id } from 'faultline';",
        "enum Role { Leader }",
        "let peers: Peer[] = [];",
        "const seen = new Set<number>();",
        "const seen = new Map<Id, Peer>();",
        "function reply(to: Message, body) {}",
        "const on = (a, message: Message) => {};",
        "function reply(a, to: Message, body) {}",
        "function first<T extends Body>(",
        "const on = (a, to: Peer, b) => {};\nexport type Peer = Id;",
        "function start(): Promise<void> {}",
        "const message = JSON.parse('1') as Message;",
        "class Peer { private id = 1; }",
        "class Peer implements Node {}",
        "class Peer { id?: Id; }",
        "const id = peers.get(1)!.id;",
    ];
    let programs = lines.map(|line| format!("const node = require('faultline');\n{line}"));
    let expected = programs.iter().map(|it| (it.as_str(), 2, "must be compiled to JavaScript"));
    assert_explained(&expected.collect::<Vec<_>>());
}

#[test]
fn an_ordinary_mistake_gets_no_advice() {
    let host = faultline_engine::host();
    for (program, expected) in [
        ("const a = { type: 'type A', seen: Set, b c };", "SyntaxError: Unexpected identifier 'c'"),
        ("if (a < B.length) { type = = 1; }", "SyntaxError: unexpected token in expression: '='"),
        ("const node = require('./node'), a = {};\na.b();", "TypeError: a.b is not a function"),
        (
            "try { ({}).a(); } catch (error) { throw require('util').inspect(error).length; }",
            "Uncaught 25",
        ),
        ("const path = [];\npath.last();", "TypeError: path.last is not a function"),
        ("const a = {};\na.b.c;", "TypeError: cannot read property 'c' of undefined"),
    ] {
        assert_eq!(failure(&*host, program).0, expected);
    }
}

/// A program can forge the position in an error, and its text can be anything.
#[test]
fn no_position_in_no_text_makes_the_explanation_panic() {
    let host = faultline_engine::host();
    let forger = "for (let column = 0; column < 130; column++) for (const line of [0, 2, 3, 9]) \
                  console.warn(`TypeError: not a function (at ${line}:${column})`); throw 1;";
    let code =
        r#"if (0) ü.ö?.(`é${[{ a: `\`${1}` }]}`, /[/(]\/🌍/, 1 / 2, '\'', ...x)[0](")") /* ) */"#;
    for end in ["", "// ü", "if (0) /['`]/.test('🌍')"] {
        let (reason, _) = failure(&*host, &format!("{forger}\n{code}\n{end}"));
        assert_eq!(reason, "Uncaught 1");
    }
    for end in code.char_indices().map(|(at, _)| at) {
        failure(&*host, &format!("throw 1;\n{}", &code[..end]));
    }
}
