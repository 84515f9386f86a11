//! The page of one protocol.

use super::description::Description;
use super::index::{common_metrics, metric_table};
use super::markdown::{Markdown, code, named};
use super::{in_repo, nodes, pictures, requests, scripts};
use faultline_kernel::{Protocol, ProtocolConfig, ProtocolInfo};
use faultline_lab::{KnobListing, ProtocolListing, listing};
use faultline_scenario::sources::library::aliases;
use faultline_scenario::words::{self, word};
use faultline_scenario::{Scenario, find_scenario};
use std::fs;

pub(super) fn of<P: Protocol>() -> String {
    let about = &P::INFO;
    let listed = listing().into_iter().find(|it| it.id == about.id).expect("it is listed");
    let scenarios = listed.scenarios.iter().map(|it| find_scenario(&it.id).expect("it is listed"));
    let scenarios: Vec<Scenario> = scenarios.collect();
    let config = P::Config::from_values(&P::Config::defaults()).expect("the defaults go together");
    let folder = format!("crates/protocols/src/{}/", about.id);
    let source = fs::read_to_string(in_repo(&folder).join("mod.rs")).expect("it has a mod.rs");
    let description = Description::read(&source)
        .unwrap_or_else(|| panic!("{folder}mod.rs has no paragraph that begins with “Left out:”"));

    let mut page = Markdown::new(&listed.title);
    page.paragraph(&format!(
        "{} · version {} · [code](../../{folder}) · [all protocols](README.md)",
        code(about.id),
        about.version
    ));
    description.write(&mut page);
    let aliases: Vec<String> = aliases(about.id).into_iter().map(code).collect();
    if !aliases.is_empty() {
        page.paragraph(&format!(
            "Other names for commands, links and files: {}.",
            aliases.join(", ")
        ));
    }
    page.heading("Sources");
    page.list(listed.sources);
    nodes::write(&mut page, about, &config.members(), &scenarios);
    requests::write::<P>(&mut page, &scenarios);
    messages_and_timers(&mut page, about);
    scripts::write(&mut page, about.id);
    page.heading("Knobs");
    let knobs = listed.knobs.iter().map(|knob| knob_row(knob, P::Config::CHOICES));
    page.table(["knob", "what it sets", "values", "default", "violates"], knobs);
    properties(&mut page, &listed, &config);
    metrics(&mut page, &listed);
    pictures::write(&mut page, about.id, &folder);
    scenario_table(&mut page, &listed);
    page.finish()
}

/// What the legend says of a role, a message or a timer.
pub(super) fn meaning(about: &ProtocolInfo, kind: &str, id: &str) -> String {
    words::id(&[about.id, kind, id, "meaning"]).map(words::plain).unwrap_or_default()
}

fn scenario_table(page: &mut Markdown, listed: &ProtocolListing) {
    page.heading("Scenarios");
    let rows = listed.scenarios.iter().map(|scenario| {
        let file = scenario.id.replace('/', "/scenarios/");
        let link = format!("[{}](../../crates/protocols/src/{file}.toml)", code(&scenario.id));
        [link, scenario.title.clone()]
    });
    page.table(["scenario", "title"], rows);
}

fn messages_and_timers(page: &mut Markdown, about: &ProtocolInfo) {
    let row = |kind, id| [named(id, &word(&[about.id, kind, id])), meaning(about, kind, id)];
    page.heading("Messages");
    let messages = about.messages.iter().map(|message| {
        let [name, meaning] = row("message", message.id);
        [name, message.letter.to_string().trim().to_owned(), meaning]
    });
    page.table(["message", "letter", "meaning"], messages);
    page.heading("Timers");
    page.table(["timer", "meaning"], about.timers.iter().map(|it| row("timer", it.id)));
}

fn knob_row(knob: &KnobListing, choices: &[(&str, &[&str])]) -> [String; 5] {
    let names = choices.iter().find(|(id, _)| *id == knob.id).map(|(_, names)| *names);
    let names = names.or((knob.unit == "switch").then_some(&["off", "on"][..]));
    let (values, default) = match names {
        Some(names) => {
            let all: Vec<String> = names.iter().map(code).collect();
            let default = usize::try_from(knob.default).expect("a choice has few names");
            (all.join(", "), all[default].clone())
        }
        None => {
            let in_swarm = knob.max_in_swarm.map(|max| format!("; in a swarm to {max}"));
            let range = format!("{} to {}{}", knob.min, knob.max, in_swarm.unwrap_or_default());
            (range, knob.default.to_string())
        }
    };
    [code(knob.id), knob.name.clone(), values, default, knob.breaks.map(code).unwrap_or_default()]
}

fn properties(page: &mut Markdown, listed: &ProtocolListing, config: &impl ProtocolConfig) {
    page.heading("Properties");
    let rows = listed.properties.iter().map(|property| {
        [code(property.id), property.name.clone(), property.says.clone(), property.source.into()]
    });
    page.table(["property", "name", "what must hold", "source"], rows);
    if config.needs_synchrony() {
        page.paragraph(
            "With the default knobs these are promised only in a synchronous system: every \
             message arrives in time, and nodes fail only by crashing.",
        );
    }
    if config.is_linearizable() {
        page.paragraph("With the default knobs, what clients read and write is linearizable.");
    }
}

fn metrics(page: &mut Markdown, listed: &ProtocolListing) {
    page.heading("Metrics");
    let (mut own, common) = (listed.metrics.clone(), common_metrics());
    own.retain(|metric| !common.contains(metric));
    let link = "[those of every protocol](README.md#metrics-of-every-protocol)";
    if own.is_empty() {
        page.paragraph(&format!("Only {link}."));
    } else {
        page.paragraph(&format!("Beside {link}:"));
        metric_table(page, &own);
    }
    if let Some(swarm) = &listed.swarm {
        let [one, other] = swarm.time.map(|time| code(format!("time = \"{time}\"")));
        page.paragraph(&format!("It also runs as a swarm ({one} or {other}), with these metrics:"));
        metric_table(page, &swarm.metrics);
    }
}
