//! `linearize` reads histories as Jepsen and other programs write them.

mod common;

use common::{CommandOutput, faultline, faultline_with};
use serde_json::{Value, json};

fn linearize(options: &[&str], text: &str) -> CommandOutput {
    let arguments = [&["linearize", "--model", "register", "-"], options].concat();
    faultline_with(&arguments, text.as_bytes())
}

/// Operations one after the other: their names, values at the call, ends, and values at the end.
fn in_turn(operations: &[(&str, &str, &str, &str)]) -> String {
    let entry =
        |kind, f, value| format!("{{:process 0, :type :{kind}, :f :{f}, :value {value}}}\n");
    let both = |&(f, call, end, result)| entry("invoke", f, call) + &entry(end, f, result);
    operations.iter().map(both).collect()
}

/// What [`in_turn`] wrote, as JSON lines.
fn as_json(edn: &str) -> String {
    let quote = |word: &str| match word.strip_prefix(':') {
        Some(name) if name.ends_with(',') => format!("\"{}\",", name.trim_end_matches(',')),
        Some(name) => format!("\"{name}\":"),
        None if word.ends_with([',', '}']) => word.replace("nil", "null"),
        None => word.replace("nil", "null") + ",",
    };
    let line = |line: &str| format!("{{{}\n", line[1..].split(' ').map(quote).collect::<String>());
    edn.lines().map(line).collect()
}

/// The same history in every format: 1 is written, and then a value is read.
fn formats(read: u32) -> Vec<String> {
    let maps = in_turn(&[("write", "1", "ok", "1"), ("read", "nil", "ok", &read.to_string())]);
    let log = |prefix: &str| {
        format!(
            "{prefix}0\t:invoke\t:write\t1\n{prefix}0\t:ok\t:write\t1\n\
             {prefix}:nemesis\t:info\t:start\t\"Cut off {{\nINFO  jepsen.core - 3 workers\n\
             {prefix}2  :invoke :cas  [1 2]\n{prefix}2  :fail   :cas  :timed-out\n\
             {prefix}1\t:invoke\t:read\tnil\n{prefix}1\t:ok\t:read\t{read}\n"
        )
    };
    let objects: Vec<Value> =
        as_json(&maps).lines().map(|line| serde_json::from_str(line).expect(line)).collect();
    vec![
        format!("; A comment (\n[{maps} ; and another ]\n]"),
        format!("({})", maps.replace(", ", ",\n ")),
        format!("[{}]", maps.replace('\n', " ").replace('{', "#jepsen.history.Op{")),
        format!("#_{{:a 1}} {{:process :nemesis :type :info :value #{{\"n1\"}}}}\n{maps}"),
        format!("\u{feff}{}", maps.replace('\n', "\r\n")),
        log(""),
        log("INFO  jepsen.util - "),
        log("INFO [2024-01-06 15:07:52,664] jepsen worker 0 - jepsen.util "),
        log("2024-08-10 07:24:27,635{GMT}\tINFO\t[jepsen worker 0] jepsen.print: "),
        json!(objects).to_string(),
        format!("{:#}", json!(objects)),
        objects.iter().map(|object| format!("{object:#}\n")).collect(),
        as_json(&maps).replace('\n', "\r\n"),
        maps,
    ]
}

#[test]
fn every_format_gets_the_same_verdict() {
    for (read, code) in [(1, 0), (2, 1)] {
        for text in formats(read) {
            let said = linearize(&[], &text);
            assert_eq!((said.code, &*said.stderr), (code, ""), "{text}");
        }
    }
    let letters = format!("\u{feff}{}", formats(2)[0]);
    let utf_16: Vec<u8> = letters.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(faultline_with(&["linearize", "--model", "register", "-"], &utf_16).code, 1);
}

#[test]
fn a_verdict_counts_the_lines_of_the_file() {
    let said = |text: &str| linearize(&[], text).stdout;
    assert!(said(&formats(2)[0]).contains("the first 5 lines"));
    assert!(said(&formats(2)[1]).contains("the first 16 lines"));
    let in_one_line = in_turn(&[("read", "nil", "ok", "1"); 2]).replace('\n', " ");
    assert!(said(&in_one_line).contains("the first 2 entries (up to line 1)"));
}

#[test]
fn an_error_may_have_any_shape() {
    for error in [
        "[:timeout nil]",
        "\"a \\\"quote\\\" ] \\u00e9\n; no comment\"",
        "#error {:cause \"x\" :via [{:type java.net.SocketException :at [a$b invoke \"c\" 1]}]}",
        "#object[java.lang.Object 0x3b2c72c2 \"java.lang.Object@3b2c72c2\"]",
        "{:limit ##Inf, :pattern #\"a\\d}\", :var #'a/b, :letter \\}, :big 123456789012345678901N}",
        "#<TimeoutException java.util.concurrent.TimeoutException: no answer>",
    ] {
        let failed = format!("[1 2], :error {error}");
        let text = in_turn(&[("write", "1", "ok", "1"), ("cas", "[1 2]", "fail", &failed)]);
        let said = linearize(&["--failed-cas", "mismatch"], &text);
        assert_eq!((said.code, &*said.stderr), (0, ""), "{error}");
    }
}

#[test]
fn values_of_edn_are_equal_as_in_clojure() {
    let code = |written, read| {
        linearize(&[], &in_turn(&[("write", written, "ok", written), ("read", "nil", "ok", read)]))
            .code
    };
    for (one, same) in [
        ("3", "3N"),
        ("[1 2 3]", "(1 2 3)"),
        ("#{1 :a}", "#{:a 1}"),
        ("{:a 1 :b 2}", "{:b 2, :a 1}"),
        ("\"é\\\\b\"", "\"\\u00e9\\\\b\""),
        ("#uuid \"1\"", "#uuid\"1\""),
    ] {
        assert_eq!(code(one, same), 0, "{one}");
    }
    for (one, other) in
        [(":a", "\":a\""), (":a", "a"), ("#{1}", "[1]"), ("#a 1", "#b 1"), ("\\a", "\"a\"")]
    {
        assert_eq!(code(one, other), 1, "{one}");
    }
    let open_value = in_turn(&[("write", "nil", "ok", "5"), ("read", "nil", "ok", "5")]);
    assert_eq!(linearize(&[], &open_value).code, 0);
}

#[test]
fn a_verdict_that_rests_on_a_failed_cas_names_the_option() {
    let edn = in_turn(&[("write", "1", "ok", "1"), ("cas", "[1 2]", "fail", "[1 2]")]);
    let json = as_json(&edn);
    for (text, options, code, other) in [
        (&edn, &[][..], 0, "--failed-cas mismatch the history is not"),
        (&json, &[], 1, "--failed-cas nothing the history is lin"),
        (&edn, &["--failed-cas", "mismatch"], 1, "--failed-cas nothing"),
        (&json, &["--failed-cas", "nothing"], 0, "--failed-cas mismatch"),
    ] {
        let said = linearize(options, text);
        assert!(said.code == code && said.stderr.contains(other), "{text}{}", said.stderr);
    }
    assert!(linearize(&["--json"], &json).stdout.contains(r#""depends_on":["--failed-cas"]"#));
    let said = linearize(&[], &json.replace("[1,2]", "[3,2]"));
    assert_eq!((said.code, &*said.stderr), (0, ""), "both rules agree");
}

#[test]
fn pairs_are_read_as_keys_and_values() {
    let history = |call, read| {
        in_turn(&[
            ("write", "[0 1]", "ok", "[0 1]"),
            ("write", "[1 2]", "ok", "[1 2]"),
            ("read", call, "ok", read),
        ])
    };
    for text in [history("[0 nil]", "[0 1]"), as_json(&history("[0 nil]", "[0 1]"))] {
        assert_eq!(linearize(&[], &text).code, 0, "{text}");
        assert_eq!(linearize(&["--pairs", "values"], &text).code, 1);
    }
    let stale = linearize(&[], &history("[0 nil]", "[0 2]").replace("[0 ", "[:x "));
    assert!(stale.code == 1 && stale.stdout.ends_with("by key :x\n"), "{}", stale.stdout);
    let swap = in_turn(&[("cas", "[0 [nil 1]]", "ok", "[0 [nil 1]]")]);
    assert_eq!(linearize(&[], &(swap + &history("nil", "[0 1]"))).code, 0);
    // A read that names no key is one of a register of lists; one with its result may be either.
    for (call, code) in [("nil", 1), ("[0 1]", 2)] {
        let said = linearize(&[], &history(call, "[0 1]"));
        assert!(said.code == code && said.stderr.contains("--pairs keys"), "{}", said.stderr);
        assert_eq!(linearize(&["--pairs", "keys"], &history(call, "[0 1]")).code, 0);
        assert_eq!(linearize(&[], &history(call, "[1 2]")).code, 0);
    }
    let mixed = linearize(&[], &history("[0 nil]", "1"));
    assert!(mixed.code == 2 && mixed.stderr.contains("line 6: values are read as pairs"));
}

#[test]
fn a_cas_may_have_its_key_beside_both_values() {
    for (swap, read, code) in
        [("[7 1 2]", "[7 2]", 0), ("[7 1 2]", "[7 1]", 1), ("[8 1 2]", "[7 1]", 1)]
    {
        for call in ["[7 nil]", "nil"] {
            let edn = in_turn(&[
                ("write", "[7 1]", "ok", "[7 1]"),
                ("cas", swap, "ok", swap),
                ("read", call, "ok", read),
            ]);
            for text in [as_json(&edn), edn] {
                assert_eq!(linearize(&[], &text).code, code, "{text}");
                assert_eq!(faultline_with(&["import", "-"], text.as_bytes()).code, code, "{text}");
            }
        }
    }
}

#[test]
fn a_register_may_hold_a_value_at_first() {
    let text = in_turn(&[("read", "nil", "ok", "0")]);
    let said = linearize(&[], &text);
    assert!(said.code == 1 && said.stderr.contains("--initial 0"), "{}", said.stderr);
    assert_eq!(linearize(&["--initial", "0"], &text).code, 0);
    for option in ["--initial", "--pairs", "--failed-cas"] {
        let said = faultline(&["linearize", option, "x"]);
        assert!(said.code == 2 && said.stderr.contains(option), "{}", said.stderr);
    }
}

#[test]
fn a_read_of_nil_after_a_write_is_wrong_though_knossos_accepts_it() {
    let said = linearize(&[], &in_turn(&[("write", "1", "ok", "1"), ("read", "nil", "ok", "nil")]));
    assert!(said.code == 1 && said.stderr.contains("Knossos"), "{}", said.stderr);
}

#[test]
fn a_file_without_operations_is_no_success() {
    let nemesis = r#"{"process":"nemesis","type":"info"}"#;
    for text in ["", "\n \n", "[]", "()", "; nothing\n", nemesis, ":nemesis :info :start nil"] {
        let said = linearize(&[], text);
        assert!(said.code == 2 && said.stderr.contains("no operations"), "{text}: {}", said.stderr);
    }
    // Knossos counts such a history among its good ones.
    let said = linearize(&[], "[{:process :nemesis, :type :info, :f :kill}]");
    assert!(said.code == 0 && said.stderr.contains("only the nemesis"), "{}", said.stderr);
}

#[test]
fn a_damaged_file_is_refused_with_its_line_and_cause() {
    let read = "{:process 0 :type :invoke :f :read}";
    let write = |value: &str| format!("{{:process 0 :type :invoke :f :write :value {value}}}");
    let object = r#"{"process":0,"type":"invoke","f":"read"}"#;
    for (text, why) in [
        (format!("[{read}\n"), "line 2: “]” is missing; is the file cut off?"),
        (format!("{read}\n{{:process 0 :ty"), "line 2: “}” is missing"),
        (format!("[{read}]\n[{read}]"), "line 2: something follows"),
        (format!(";\n{read}\n\n{read}"), "line 4: process 0 calls while its read of line 2"),
        (format!("{read} 7"), "an entry is a map"),
        (read.replace(":read", ":txn"), "“txn” is none of read"),
        (read.replace(":f", ":type"), "“:type” twice"),
        (write("99999999999999999999"), "a number is malformed or too large"),
        (write(&"[".repeat(100_000)), "more than 500 brackets"),
        (write(&("[".repeat(200) + &"]".repeat(200))), "nested more than 100"),
        (write(&("#a ".repeat(100_000) + "1")), "nested more than 100"),
        (format!("[{object},\n"), "line 2: the list is not closed"),
        (format!("[{object}\n{object}]"), "line 2: a comma is missing"),
        (format!("[{object},\n{{\"process\":}}]"), "line 2: the JSON is damaged at “}]”"),
        ("0 :invoke :write [1".into(), "line 1: the text ends within a form"),
        (
            "0 :invoke :read nil\nRelative time begins now\n1 :invoke :read nil".into(),
            "second test",
        ),
        ("process,type,f".into(), "a history is JSON, EDN or a log of Jepsen"),
    ] {
        let said = linearize(&[], &text);
        assert!(said.code == 2 && said.stderr.contains(why), "{why}: {}", said.stderr);
    }
}
