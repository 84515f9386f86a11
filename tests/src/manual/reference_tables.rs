//! The tables of the manual list what the code has, no more and no less.

use super::pages::{blocks, pages, read};
use super::sources::{constants, number, source_of, strings};
use super::tables::{code_in, names, row, rows_under, set, tables, tables_under};
use faultline_scenario::link;
use faultline_session::Session;
use faultline_session::results::story_result;
use faultline_teaching::course::{CourseFile, Progress, Solution, ready_courses};
use faultline_wasm::frame_message::FRAME_FEATURES;
use faultline_wasm::host_message::{self, HostFieldValue, MessageToHost};
use faultline_wasm::host_message_handler::{self as handler, FEATURES};
use faultline_wasm::result_message::{self, RESULT_FEATURES, ResultMessage};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeSet;

const EMBEDDING: &str = "docs/embedding.md";
const MESSAGES: &str = "docs/host-messages.md";

#[test]
fn every_option_of_the_address_is_listed() {
    let (web, listed) = (source_of("web"), &tables_under(EMBEDDING, "Options of the address")[0]);
    assert_eq!(names(listed), set(strings(&web, "NAMES")));
    assert_eq!(set(code_in(&row(listed, "theme")[1])), set(strings(&web, "THEMES")));
}

#[test]
fn every_key_of_the_fragment_is_listed() {
    let listed = rows_under(EMBEDDING, "Keys of the fragment");
    assert_eq!(names(&listed), set(link::PARAMETERS.iter().chain(link::PAGE_PARAMETERS)));
    let scenes =
        [faultline_scenario::catalogue::protocol_catalogue::STARTS, &[link::NO_SCENE]].concat();
    assert!(set(scenes).is_subset(&set(code_in(&row(&listed, "scene")[1]))));
}

#[test]
fn the_links_in_the_manual_have_only_listed_keys() {
    let listed = names(&rows_under(EMBEDDING, "Keys of the fragment"));
    let mut used = BTreeSet::new();
    for text in pages().iter().map(|page| read(page)) {
        let links = text.split("`#").skip(1).filter_map(|rest| rest.split(['`', ' ']).next());
        // Other texts that begin like this are headings, colours and labels of pictures.
        let links = links.filter(|link| link.contains('&'));
        let keys = links.flat_map(|link| link.split('&')).filter_map(|it| it.split('=').next());
        used.extend(keys.map(str::to_owned));
    }
    assert!(used.contains("ask") && used.contains("practice"), "{used:?}");
    // This one is the id of a choice.
    assert_eq!(set(used.difference(&listed)), set(["algorithm"]));
}

#[test]
fn every_request_of_a_host_is_listed_with_its_fields_and_its_answer() {
    let listed = rows_under(MESSAGES, "From the host");
    assert_eq!(names(&listed), set(FEATURES));
    let read_fields = RefCell::new(BTreeSet::new());
    for kind in FEATURES {
        let (row, mut session) = (row(&listed, kind), session());
        let mut message = json!({ "app": "faultline", "v": 1, "type": kind });
        if let Some(field) = code_in(&row[1]).next() {
            message[field] = if field == "link" { json!("p=echo") } else { json!(1) };
        }
        let look = |name: &str| {
            read_fields.borrow_mut().insert(name.to_owned());
            HostFieldValue::of_json(&message, name)
        };
        let (_, request) = host_message::read(&look).expect(kind);
        let answer = json!(handler::execute(&mut session, request));
        assert_eq!(answer["type"].as_str(), code_in(&row[2]).next(), "{kind}");
    }
    let mut fields = names(&rows_under(MESSAGES, "Messages"));
    fields.extend(set(listed.iter().flat_map(|row| code_in(&row[1]))));
    assert_eq!(fields, read_fields.into_inner());
}

#[test]
fn every_message_to_a_host_is_listed_with_its_fields() {
    let listed = &tables_under(MESSAGES, "To the host")[0];
    let messages = one_message_of_each_type();
    assert_eq!(names(listed), set(messages.iter().filter_map(|it| it["type"].as_str())));
    for message in &messages {
        let keys = |value: &Value| set(value.as_object().into_iter().flat_map(|it| it.keys()));
        let row = row(listed, message["type"].as_str().expect("it has a type"));
        assert_eq!(set(code_in(&row[1]).chain(["type"])), keys(message));
        assert!(keys(&message["nodes"][0]).is_subset(&set(code_in(&row[2]))), "{message}");
    }
}

#[test]
fn every_message_about_results_is_listed_with_its_fields() {
    let [to_host, from_host] = &tables_under(MESSAGES, "Results")[..] else { panic!("two tables") };
    assert_eq!(names(from_host), set(RESULT_FEATURES));
    let mut result = story_result::of_session(&session()).expect("it has a story");
    (result.ended, result.questions[0].right) = (true, Some(0));
    result.tasks[0].solution = Some(Solution::default());
    let mut messages = result_message::changes(None, &result);
    messages.push(ResultMessage::results(Some(&result)));
    messages.push(ResultMessage::progress(&ready_courses()[0], &Progress::default(), None));
    assert_eq!(messages.len(), to_host.len());
    for message in messages.iter().map(|message| json!(message)) {
        let row = row(to_host, message["type"].as_str().expect("it has a type"));
        let keys = message.as_object().into_iter().flat_map(|it| it.keys());
        assert_eq!(set(code_in(&row[1]).chain(["type"])), set(keys));
    }
}

#[test]
fn every_message_that_only_a_frame_has_is_listed() {
    let [from_host, to_host] = &tables_under(MESSAGES, "Only in a frame")[..] else {
        panic!("two tables")
    };
    assert_eq!(names(from_host), set(FRAME_FEATURES));
    // These are values of JavaScript, which cannot be made here.
    let source = read("crates/embedding/wasm/src/frame_message.rs");
    let sent = source.split("message(\"").skip(1).filter_map(|it| it.split('"').next());
    assert_eq!(names(to_host), set(sent));
}

#[test]
fn the_course_in_the_manual_opens() {
    let block = blocks("docs/courses.md").into_iter().find(|block| block.info == "toml");
    let file = CourseFile::from_bytes(block.expect("there is one").text.as_bytes());
    assert_eq!(file.and_then(|file| file.course()).map(|course| course.items().len()), Ok(3));
}

fn session() -> Session {
    Session::open(link::decode("p=echo").expect("it is in the library")).expect("it is valid")
}

fn one_message_of_each_type() -> Vec<Value> {
    // A new variant stops this from compiling until it has its place in the chain.
    let next = |message: &MessageToHost| match message {
        MessageToHost::Ready { .. } => Some(MessageToHost::Reply),
        MessageToHost::Reply => Some(MessageToHost::State(handler::state(&session()))),
        MessageToHost::State(_) => Some(MessageToHost::Link { link: String::new() }),
        MessageToHost::Link { .. } => Some(handler::tick(&session())),
        MessageToHost::Tick { .. } => {
            Some(MessageToHost::Event { kind: "", text: String::new(), time_us: 0 })
        }
        MessageToHost::Event { .. } => {
            Some(MessageToHost::Error { code: "", message: String::new() })
        }
        MessageToHost::Error { .. } => None,
    };
    std::iter::successors(Some(handler::ready()), next).map(|message| json!(message)).collect()
}

#[test]
fn every_flag_is_listed_under_its_command() {
    let cli = source_of("cli");
    for command in strings(&cli, "COMMANDS").into_iter().filter(|command| *command != "help") {
        let source = read(&format!("crates/cli/src/{command}.rs"));
        let parsed = source.split("Arg::Long(\"").skip(1).filter_map(|it| it.split('"').next());
        let listed = names(&rows_under("docs/terminal.md", command));
        let listed = listed.iter().filter_map(|flag| flag.strip_prefix("--")?.split(' ').next());
        assert_eq!(set(listed.chain(["help"])), set(parsed), "{command}");
    }
}

#[test]
fn every_shortcut_is_listed() {
    let web = source_of("web");
    let start = web.find("pub(crate) const SHORTCUTS:").expect("the page of runs has them");
    let table = web[start..].split_inclusive("];\n").next().expect("the table ends");
    let keys = strings(table, "SHORTCUTS").into_iter().step_by(2).flat_map(|it| it.split(" / "));
    assert_eq!(names(&rows_under("docs/page.md", "Keyboard")), set(keys));
}

#[test]
fn every_limit_has_the_value_of_its_constant() {
    let rows = tables(read("docs/limits.md").lines()).concat();
    let limits: Vec<_> = rows.iter().filter(|row| row.len() == 3).collect();
    assert!(limits.len() > 30, "the tables have other columns");
    for row in limits {
        let [name, owner] = code_in(&row[2]).collect::<Vec<_>>()[..] else { panic!("{row:?}") };
        let listed = number(&row[1].replace(' ', "").replace("MiB", " << 20"));
        let source = source_of(owner);
        let values: Vec<u64> = constants(&source, name).into_iter().filter_map(number).collect();
        assert!(listed.is_some_and(|it| values.contains(&it)), "{row:?}: it is {values:?}");
    }
}

#[test]
fn the_content_security_policy_is_that_of_the_page() {
    let policy = blocks("docs/hosting.md").into_iter().find(|block| block.info == "text");
    let policy = policy.expect("the policy is quoted").text;
    assert!(read("index.html").contains(&format!("content=\"{}\"", policy.trim())), "{policy}");
}
