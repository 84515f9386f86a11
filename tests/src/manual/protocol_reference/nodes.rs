//! The nodes of a protocol: which there are, their roles, and their fields.

use super::markdown::{Markdown, code, named};
use super::page::meaning;
use faultline_kernel::{NodeSpec, ProtocolInfo, StoredIn, Time};
use faultline_scenario::Scenario;
use faultline_scenario::words::{self, word};
use faultline_session::HeadlessRun;
use std::collections::{BTreeMap, BTreeSet};

/// How long a scenario without an end is played.
const DEFAULT_END: Time = Time(5_000_000);
/// How often in a run the fields of all nodes are looked at, beside its start.
const LOOKS: u32 = 12;

pub(super) fn write(
    page: &mut Markdown,
    about: &ProtocolInfo,
    members: &[NodeSpec],
    scenarios: &[Scenario],
) {
    page.heading("Nodes");
    let classes = members.chunk_by(|one, next| one.class == next.class).map(|class| {
        let name = word(&[about.id, "class", class[0].class]);
        match class {
            [first, .., last] => format!("{}–{} ({name})", first.id, last.id),
            _ => format!("{} ({name})", class[0].id),
        }
    });
    page.paragraph(&format!("With the default knobs: {}.", classes.collect::<Vec<_>>().join(", ")));
    let roles = about.roles.iter().map(|role| {
        [named(role.id, &word(&[about.id, "role", role.id])), meaning(about, "role", role.id)]
    });
    page.table(["role", "meaning"], roles);
    let fields = fields(scenarios);
    let rows = fields.iter().map(|(id, field)| {
        let label = word(&[about.id, "field", id]);
        let label = if field.is_per_node { format!("{label} (`of` a node)") } else { label };
        let classes = field.classes.iter().map(|class| word(&[about.id, "class", class]));
        let has_classes = members.iter().any(|member| member.class != members[0].class);
        let classes: Vec<String> = classes.filter(|_| has_classes).collect();
        [code(id), label, Vec::from_iter(field.places.clone()).join(", "), classes.join(", ")]
    });
    page.table(["field", "shown as", "kept in", "at"], rows);
    let prefix = format!("{}-field-", about.id);
    let ids = words::ids().filter_map(|id| id.strip_prefix(&prefix));
    let others: Vec<String> = ids.filter(|id| !fields.contains_key(id)).map(code).collect();
    if !others.is_empty() {
        page.paragraph(&format!("Fields of messages, or of rare states: {}.", others.join(", ")));
    }
}

/// Where a field was seen.
#[derive(Default)]
struct FieldUse {
    places: BTreeSet<&'static str>,
    classes: BTreeSet<&'static str>,
    is_per_node: bool,
}

/// No table says which nodes keep a field and where, so that is taken from the runs of the library.
fn fields(scenarios: &[Scenario]) -> BTreeMap<&'static str, FieldUse> {
    let mut fields: BTreeMap<_, FieldUse> = BTreeMap::new();
    for scenario in scenarios.iter().filter(|scenario| !scenario.is_swarm()) {
        let run = HeadlessRun::of(scenario, DEFAULT_END).expect("the library is sound");
        let end = run.log().len();
        for events in (0..=LOOKS).map(|look| end * look / LOOKS) {
            for member in run.members() {
                for field in run.node_view(events, member.id).fields {
                    let seen = fields.entry(field.id).or_default();
                    seen.places.insert(match field.stored_in {
                        StoredIn::Memory => "memory",
                        StoredIn::Disk => "disk",
                    });
                    seen.classes.insert(member.class);
                    seen.is_per_node |= field.of.is_some();
                }
            }
        }
    }
    fields
}
