//! Diagrams that users have typed: their events, messages and timestamps, and the links of the
//! questions that were made from them.

use crate::records::{Observed, Topic, file_names, text, texts};
use crate::scenarios::outcome_of_link;
use faultline_scenario::diagram::{Clock, Diagram};
use faultline_scenario::{Error, ScenarioFile, link};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

pub(crate) const DIAGRAMS: Topic = Topic { file: "diagrams", inputs, observe };

fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let input = |name: String| {
        let file = format!("files/diagrams/{name}");
        let links = links(&fs::read(folder.join(&file)).expect("it can be read")).expect(&name);
        (format!("diagram/{name}"), json!({ "file": file, "links": links }))
    };
    file_names(&folder.join("files/diagrams")).into_iter().map(input).collect()
}

/// The link of a diagram, and that of each question that it offers.
fn links(file: &[u8]) -> Result<Vec<String>, Error> {
    let scenario = ScenarioFile::from_bytes(file)?.scenario()?;
    let diagram = Diagram::read(&scenario.program)?;
    let mut links = vec![link::encode(&scenario)];
    for ask in diagram.possible_questions() {
        links.push(link::encode(&diagram.question(&ask)?));
    }
    Ok(links)
}

fn observe(folder: &Path, given: &Value) -> Observed {
    let file = ScenarioFile::from_bytes(&fs::read(folder.join(text(given, "file")))?)?;
    let diagram = Diagram::read(&file.scenario()?.program).map_err(Error::from)?;
    let events = diagram.events.iter().map(|event| {
        let facts = json!({
            "process": event.process,
            "lamport": diagram.timestamp(event, Clock::Lamport),
            "vector": diagram.timestamp(event, Clock::Vector),
            "in_cut": diagram.is_in_cut(event),
        });
        (&event.name, facts)
    });
    let messages = diagram.messages.iter().map(|message| {
        json!([message.from, message.to, message.label, diagram.breaks_cut(message)])
    });
    let links: Observed = texts(given, "links").into_iter().map(outcome_of_link).collect();
    Ok(json!({
        "title": diagram.title, "processes": diagram.processes, "selected": diagram.selected,
        "clock": diagram.clock.map(Clock::id), "event_count": diagram.events.len(),
        "events": events.collect::<Value>(), "messages": messages.collect::<Value>(),
        "links": links?,
    }))
}
