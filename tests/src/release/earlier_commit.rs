//! Keys of JSON that programs written against commit 2356e37d read.

use crate::commands::call;
use crate::records::root;
use serde_json::Value;

fn json_of(arguments: &[&str]) -> Vec<Value> {
    let said = call(&root(), arguments, b"").expect("the program starts");
    let values = serde_json::Deserializer::from_str(&said.stdout).into_iter();
    values.map(|value| value.expect("it is JSON")).collect()
}

#[test]
fn the_list_has_the_protocols_under_both_keys() {
    let list = &json_of(&["list", "--json"])[0];
    assert_eq!(list["rooms"][0]["id"], "raft");
    assert_eq!(list["rooms"], list["protocols"]);
}

#[test]
fn the_number_of_an_echo_is_also_its_word() {
    let events = json_of(&["run", "echo/there-and-back", "--log", "ndjson"]);
    let words = |kind: &str, pointer: &str| -> Vec<Option<u64>> {
        let own = events.iter().filter(|event| event["kind"] == kind);
        own.map(|event| event.pointer(pointer).and_then(Value::as_u64)).collect()
    };
    assert_eq!(words("send", "/fields/says/word"), [7, 7, 8, 8, 8].map(Some));
    assert_eq!(words("note", "/fields/word")[..2], [Some(7); 2]);
}
