//! Writes a task with its goal and its rules.

use super::questions::nodes_are;
use super::{Writer, items, node_word, read, text};
use crate::base::wording::time_text;
use crate::playing::task_draft::TaskDraft;
use crate::reading::cast::Cast;
use crate::reading::task_lines::TOOLS;
use faultline_kernel::Time;
use serde_json::Value;

impl Writer<'_> {
    /// `None` if nothing is written.
    pub(super) fn task(&mut self, task: &Value) -> Option<()> {
        let goals = goals(&self.cast, &task["goal"]).into_iter().map(|it| ["goal ", &it].concat());
        let lines = Vec::from_iter(goals.chain(rules(task)?));
        let mut draft = TaskDraft::new(0, "");
        for line in &lines {
            draft.add(&read(&self.cast, line)?).ok()?;
        }
        let is_exact = draft.finish(false).ok()?["goal"] == task["goal"];
        (is_exact && self.prose("task", &task["text"])).then_some(())?;
        for line in lines {
            self.push(["  ", &line].concat());
        }
        self.prose("  hint", &task["hint"]);
        self.prose("  because", &task["shows"]);
        Some(())
    }
}

fn time(value: &Value) -> Option<String> {
    value.as_u64().map(|us| time_text(Time(us)))
}

/// The lines that mean exactly what the keys of a goal do.
fn goals(cast: &Cast<'_>, goal: &Value) -> Vec<String> {
    let (count, role) = (|key: &str| goal[key].as_u64().map(nodes_are), text(&goal["role"]));
    let is_none = goal["nodes"] == 0 && goal["nodes_max"] == 0;
    let max = goal["nodes_max"].as_u64().filter(|_| !is_none);
    let holders = match goal["nodes"].as_u64() {
        _ if is_none => "no running node has".to_owned(),
        Some(nodes) => format!("{nodes} or more running nodes have"),
        None => "some running node has".to_owned(),
    };
    let up = Vec::from_iter(items(&goal["up"]).iter().filter_map(|id| node_word(cast, text(id))));
    let all = [
        goal["broken"].as_str().map(|property| [property, " is violated"].concat()),
        (!role.is_empty()).then(|| format!("{holders} the role {role}")),
        max.map(|max| match max {
            1 => format!("at most 1 running node has the role {role}"),
            _ => format!("at most {max} running nodes have the role {role}"),
        }),
        time(&goal["waiting_us"]).map(|time| ["a client has waited for ", &time].concat()),
        (goal["all_up"] == true).then(|| "every node is up".to_owned()),
        count("down").map(|nodes| nodes + " down"),
        (!up.is_empty()).then(|| up.join(" ") + if up.len() == 1 { " is up" } else { " are up" }),
        time(&goal["settle_us"]).map(|time| format!("the last move was {time} ago")),
    ];
    all.into_iter().flatten().collect()
}

fn rules(task: &Value) -> Option<Vec<String>> {
    let kinds = Vec::from_iter(items(&task["using"]).iter().map(text));
    let (mut rest, mut tools) = (&kinds[..], Vec::new());
    // Their order is part of the digest.
    while !rest.is_empty() {
        let (phrases, after) = TOOLS.iter().find_map(|(phrases, kinds)| {
            Some((phrases, rest.strip_prefix(&Vec::from_iter(kinds.split(' '))[..])?))
        })?;
        tools.extend(phrases.split('|').next());
        rest = after;
    }
    let moves = |count| format!("within {count} {}", if count == 1 { "move" } else { "moves" });
    let all = [
        (!tools.is_empty()).then(|| ["using ", &tools.join(", ")].concat()),
        time(&task["start_us"]).map(|time| ["using the timeline back to ", &time].concat()),
        task["interventions_max"].as_u64().map(moves),
        time(&task["within_us"]).map(|time| ["within ", &time].concat()),
    ];
    Some(all.into_iter().flatten().collect())
}
