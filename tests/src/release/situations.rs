//! Situations for *Ask*: the texts that people type, and what links carry as `a1`. The records have
//! the cells and the answers, but not the runs that show them.

use crate::records::{Observed, Topic, file_names, text};
use faultline_ask::{Column, Inquiry, Question, Row, Situation, Verdict};
use faultline_scenario::link;
use serde_json::{Map, Value, json};
use std::fs;
use std::path::Path;

pub(crate) const SITUATIONS: Topic = Topic { file: "situations", inputs, observe };

/// The examples, and the files in `files/situations/`, whose names begin with their protocol.
fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let packed = |situation: &Situation| link::pack("", &situation.to_text());
    let mut inputs = Vec::new();
    for protocol in ["raft", "paxos"] {
        for example in Situation::examples(protocol) {
            let given = json!({ "protocol": protocol, "a1": packed(&example.situation) });
            inputs.push((format!("{protocol}/{}", example.id), given));
        }
    }
    for name in file_names(&folder.join("files/situations")) {
        let (protocol, _) = name.split_once('-').expect("the name begins with a protocol");
        let file = format!("files/situations/{name}");
        let typed = fs::read_to_string(folder.join(&file)).expect("it can be read");
        let situation = Situation::from_text(protocol, &typed).expect(&name);
        let given = json!({ "protocol": protocol, "a1": packed(&situation), "file": file });
        inputs.push((format!("{protocol}/{name}"), given));
    }
    inputs
}

fn observe(folder: &Path, given: &Value) -> Observed {
    let protocol = text(given, "protocol");
    let situation = Situation::from_text(protocol, &link::unpack(text(given, "a1"))?)?;
    let mut gives = json!({ "nodes": nodes(&situation), "answers": answers(&situation)? });
    if let Some(file) = given["file"].as_str() {
        let typed = Situation::from_text(protocol, &fs::read_to_string(folder.join(file))?)?;
        gives["typed"] = nodes(&typed);
    }
    Ok(gives)
}

/// The known fields and the log of each node, and its name unless the lab has chosen it.
fn nodes(situation: &Situation) -> Value {
    let written = situation.to_text();
    let node = |row: Row| {
        let known = row.fields.iter().filter(|cell| !cell.text.is_empty());
        let fields = known.filter_map(|cell| match cell.place.column {
            Column::Field(field) => {
                // A sign such as a dash says that the field has no value.
                let has_value = cell.text.contains(char::is_alphanumeric);
                Some((field, has_value.then_some(cell.text.as_str())))
            }
            _ => None,
        });
        let log: Vec<&str> = row.log.iter().map(|cell| cell.text.as_str()).collect();
        let name = written.contains(&row.name).then_some(&row.name);
        json!({ "name": name, "fields": fields.collect::<Value>(), "log": log.join(" ") })
    };
    situation.table().groups.into_iter().flat_map(|group| group.rows).map(node).collect()
}

/// A later release may decide what is undecided.
fn answers(situation: &Situation) -> Observed {
    let mut answers = Map::new();
    for question in Question::of(situation.protocol()) {
        let answer = Inquiry::new(situation, *question, None)?.finish();
        if answer.verdict != Verdict::Undecided {
            answers.insert(question.id().to_owned(), answer.facts.into());
        }
    }
    Ok(answers.into())
}
