//! The views of a protocol, and the labels at which its stories can point.

use super::in_repo;
use super::markdown::{Markdown, code, named};
use faultline_scenario::Scenario;
use faultline_session::{Session, describe};
use std::fs;

pub(super) fn write(page: &mut Markdown, protocol: &str, folder: &str) {
    let session = Scenario::plain(protocol, 1).and_then(Session::open).expect("it opens");
    let texts = fs::read_to_string(in_repo(folder).join("en.ftl")).expect("it has texts");
    page.heading("Pictures");
    page.paragraph(&format!("**What to watch.** {}", to_watch(folder)));
    let views = describe::views(session.timeline()).into_iter().filter(|(id, _)| !id.is_empty());
    let views: Vec<String> = views.map(|(id, name)| named(id, &name)).collect();
    if !views.is_empty() {
        page.paragraph(&format!("Views: {}.", views.join(", ")));
    }
    let labels: Vec<String> = labels(protocol, &texts).iter().map(code).collect();
    page.paragraph(&format!("[Labels](../stories.md#labels): {}.", labels.join(", ")));
}

/// What a viewer of the playground must see happen.
fn to_watch(folder: &str) -> String {
    let path = in_repo(folder).join("presentation/listing.toml");
    let listing = fs::read_to_string(path).expect("it has a listing");
    let value = listing.lines().find_map(|line| line.strip_prefix("to_watch = "));
    value.expect("the listing says what to watch").trim_matches('"').to_owned()
}

/// Each label of a Fluent file once, as `entry(key,value)`, in alphabetical order.
fn labels(protocol: &str, texts: &str) -> Vec<String> {
    let mut messages: Vec<String> = Vec::new();
    for line in texts.lines() {
        match messages.last_mut() {
            Some(message) if line.starts_with([' ', '}']) => message.push_str(line),
            _ => messages.push(line.to_owned()),
        }
    }
    let label = |message: &String| {
        let (id, text) = message.strip_prefix(protocol)?.strip_prefix('-')?.split_once(" =")?;
        let (group, id) = id.split_once('-')?;
        let short = text.split_once(" .short =").map(|(_, rest)| rest.split("  .").next());
        let shown = match group {
            "picture" if !id.starts_with("focus") => text,
            "message" | "request" | "answer" => short.flatten().unwrap_or_default(),
            _ => return None,
        };
        let names = argument_names(shown).join(",");
        Some(if names.is_empty() { id.to_owned() } else { format!("{id}({names})") })
    };
    let mut labels: Vec<String> = messages.iter().filter_map(label).collect();
    labels.sort();
    labels.dedup();
    labels
}

fn argument_names(text: &str) -> Vec<&str> {
    let mut names = Vec::new();
    for rest in text.split("{ $").skip(1) {
        let name = rest.split([' ', '}']).next().unwrap_or_default();
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

#[test]
fn a_label_has_the_arguments_of_what_is_drawn() {
    let texts = "p-picture-entry = { $key }={ $value }\np-picture-focus-log = Log\n\
                 p-message-vote = vote\n    .short = Term { $term }\n    .meaning = { $node }\n";
    assert_eq!(labels("p", texts), ["entry(key,value)", "vote(term)"]);
}
