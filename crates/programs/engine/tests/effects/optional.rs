//! The optional files of the library change nothing for a program that does not use them.

use crate::{played, player};

/// A comment that mentions a name of each optional file that changes what exists without it.
const ALL_NAMES: &str = "/* AbortSignal 'events' 'stream' randomBytes createHash 'assert' Console \
                         'fs' 'os' */";

/// Each step's line without its fuel, and each effect; and the fuel of all steps.
fn effects_and_fuel(played: &str) -> (Vec<&str>, u64) {
    let (mut effects, mut fuel) = (Vec::new(), 0);
    for line in played.lines() {
        let step = line.strip_suffix(" fuel)").and_then(|line| line.rsplit_once('('));
        effects.push(step.map_or(line, |(step, _)| step));
        fuel += step.map_or(0, |(_, fuel)| fuel.parse().expect("it is a number"));
    }
    (effects, fuel)
}

#[test]
fn a_program_that_only_mentions_their_names_does_the_same() {
    let host = faultline_engine::host();
    for name in ["a program may read", "a module imports", "time is", "numbers are", "a rejection"]
    {
        let (_, case) = player::cases().find(|it| it.0.starts_with(name)).expect("it is a case");
        let (program, steps) = case.split_at(case.find("\n> ").unwrap_or(case.len()));
        let plain = played(&*host, case);
        let extended = played(&*host, &format!("{program}\n{ALL_NAMES}{steps}"));
        assert_eq!(effects_and_fuel(&extended).0, effects_and_fuel(&plain).0);
    }
}

#[test]
fn a_program_that_does_not_mention_them_does_not_get_them() {
    let probe = "// Buffer\nconsole.log(typeof globalThis['Buf' + 'fer']);";
    let host = faultline_engine::host();
    assert!(played(&*host, &format!("{probe}{ALL_NAMES}")).contains("function"));
    assert!(played(&*host, probe).contains("undefined"));
}

/// An exercise limits the fuel of a node, so a solution that has passed must not need more.
#[test]
fn answering_requests_takes_no_more_fuel_than_in_the_first_release_of_the_engine() {
    const ANSWER: &str = "function answer(line) {
        const { src, dest, body } = JSON.parse(line);
        const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    }";
    const LINES: &str = "require('readline').createInterface({ input: process.stdin })";
    let with_library = "const node = require('faultline');
        node.on('echo', (request) => node.reply(request, { type: 'echo_ok' }));
        node.main();";
    let programs = [
        (with_library.to_owned(), 480_374),
        (format!("{LINES}.on('line', answer);"), 666_492),
        (
            format!("(async () => {{ for await (const line of {LINES}) answer(line); }})();"),
            879_091,
        ),
        ("process.stdin.on('data', answer);".to_owned(), 667_719),
    ];
    let requests = "\n> c1 {\"type\":\"echo\",\"msg_id\":2}".repeat(100);
    let host = faultline_engine::host();
    for (program, released) in programs {
        for names in ["", ALL_NAMES] {
            let all = played(&*host, &format!("{ANSWER}\n{program}{names}{requests}"));
            let (_, fuel) = effects_and_fuel(&all);
            assert_eq!(all.matches("echo_ok").count(), 100, "{program}");
            // With more objects in its memory, QuickJS takes a little longer to find one.
            let allowed = if names.is_empty() { released } else { released + released / 100 };
            assert!(fuel <= allowed, "{fuel} fuel for {program}{names}");
        }
    }
}
