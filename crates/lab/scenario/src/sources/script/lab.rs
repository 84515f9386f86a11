//! The lab as the crate of scripts sees it.

use crate::base::unknown_names::nearest_first;
use crate::catalogue::protocol_catalogue::protocol;
use crate::catalogue::{protocol_names, words};
use crate::scenario::expectation::{ROLE, field_ids};
use crate::scenario::input_validation::check_input;
use crate::scenario::node_names::NodeNames;
use crate::scenario::story::pointer::check_target;
use crate::scenario::story::task_rules::input_kind;
use crate::sources::library;
use crate::sources::scenario_file::values::{choices, read_knob};
use crate::{Error, Input, Scenario};
use faultline_picture::sequence::VIEW as SEQUENCE_VIEW;
use faultline_script::{Lab, ProtocolFacts, Vocabulary};
use faultline_sim::{ErasedValue, Run, ScheduledInput};
use serde_json::Value;

static VOCABULARIES: &[Vocabulary] = include!(concat!(env!("OUT_DIR"), "/vocabularies.rs"));

pub(super) struct TheLab;

/// The words of the protocol with this id, which need not be loaded.
pub(super) fn vocabulary(id: &str) -> Option<&'static Vocabulary> {
    VOCABULARIES.iter().find(|vocabulary| vocabulary.protocol == id)
}

/// An error without the keys of the scenario, which the author of a script never sees.
fn said(error: Error) -> String {
    error.message().to_owned()
}

impl Lab for TheLab {
    fn has_protocol(&self, name: &str) -> bool {
        super::is_protocol(name)
    }

    fn protocol(&self, name: &str) -> Result<ProtocolFacts, String> {
        let entry = protocol(protocol_names::id_of(name)).map_err(said)?;
        let prefix = [entry.about.id, "-picture-focus-"].concat();
        let views = words::ids_starting_with(&prefix).filter_map(|id| id.strip_prefix(&prefix));
        Ok(ProtocolFacts {
            about: entry.about,
            vocabulary: vocabulary(entry.about.id),
            knobs: entry.knobs,
            settings: library::variant_settings(protocol_names::find(name)).map_err(said)?,
            fields: field_ids(entry.about).into_iter().filter(|id| *id != ROLE).collect(),
            views: std::iter::once("graph").chain(views).chain([SEQUENCE_VIEW]).collect(),
        })
    }

    fn knob(&self, protocol: &str, name: &str, value: &str) -> Result<(String, u64), String> {
        read_knob(protocol, name, value).map_err(said)
    }

    fn choices(&self, id: &str, knob: &str) -> Vec<String> {
        let Ok(entry) = protocol(id) else { return Vec::new() };
        let knob = entry.knobs.iter().find(|known| known.id == knob);
        let mut named: Vec<(String, u64)> = Vec::new();
        for choice in knob.map(|knob| choices(entry, knob)).unwrap_or_default() {
            if named.iter().all(|(_, value)| *value != choice.1) {
                named.push(choice);
            }
        }
        named.into_iter().map(|(name, _)| name).collect()
    }

    fn holds_node(&self, id: &str, knob: &str) -> bool {
        crate::catalogue::node_knobs::holding_node(id, knob).is_some()
    }

    fn labels(&self, id: &str) -> Vec<&'static str> {
        let prefix = [id, "-picture-"].concat();
        words::ids_starting_with(&prefix).filter_map(|it| it.strip_prefix(&*prefix)).collect()
    }

    fn members(&self, id: &str, values: &[u64]) -> Result<usize, String> {
        Ok((protocol(id).map_err(said)?.members)(values)?)
    }

    fn start(&self, scenario: &Value) -> Result<Run, String> {
        let scenario = Scenario::from_value(scenario).map_err(said)?;
        let started = protocol(&scenario.protocol).and_then(|it| it.start(&scenario, true));
        Ok(started.map_err(said)?.run)
    }

    fn decode(
        &self,
        id: &str,
        input: &Input,
        members: usize,
    ) -> Result<faultline_sim::Input<ErasedValue>, String> {
        let entry = protocol(id).map_err(said)?;
        check_input(input, entry.about, members).map_err(said)?;
        entry.decode_input(input, members).map_err(said)
    }

    fn origin(&self, written: &str) -> Result<Value, String> {
        super::origin::read(written).map_err(said)
    }

    fn playgrounds(&self) -> Vec<String> {
        super::origin::playgrounds()
    }

    fn read_input(&self, input: &Value) -> Result<ScheduledInput<Value>, String> {
        crate::base::read_json::read(input).map_err(said)
    }

    fn resized(&self, scenario: Value) -> Result<Value, String> {
        super::origin::resized(&scenario).map_err(said)
    }

    fn shown_names(&self, scenario: &Value) -> Vec<[String; 2]> {
        let (Ok(run), Ok(scenario)) = (self.start(scenario), Scenario::from_value(scenario)) else {
            return Vec::new();
        };
        let names = NodeNames::new(&scenario.protocol, run.head(), &scenario.staging);
        run.head().members().iter().map(|it| [names.of(it.id), names.in_english(it.id)]).collect()
    }

    fn check_target(&self, target: &str, members: usize) -> Result<(), String> {
        check_target(target, members).map_err(said)
    }

    fn input_kind(&self, input: &Input) -> Option<&'static str> {
        input_kind(input)
    }

    fn examples_instead(&self, id: &str, request: &Value) -> Option<Vec<Value>> {
        let entry = protocol(id).ok()?;
        entry.has_no_form_for(request).then(entry.example_requests)
    }

    fn is_whole_link(&self, link: &str) -> bool {
        super::origin::is_whole_link(link)
    }

    fn nearest_first(&self, wanted: &str, known: &[&str]) -> String {
        nearest_first(wanted, known)
    }
}
