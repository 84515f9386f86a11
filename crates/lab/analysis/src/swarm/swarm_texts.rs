//! The texts of a swarm: its counts and the user's inputs in sentences.

use super::SwarmSession;
use faultline_kernel::RoleShape;
use faultline_scenario::Input;
use faultline_scenario::base::typography::group_digits;
use faultline_scenario::scenario::node_names::NodeNames;
use faultline_scenario::words::{TextArgument, plain, say, say_if_known, seconds, word};
use faultline_session::run::input_sentences::input_text;
use faultline_sim::swarm::{DOWN, SliceCounts, TimeModel};

/// How many nodes have a role, or are down.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RoleCount {
    /// The role as in [`SwarmSession::cells`], or [`DOWN`].
    pub cell: u8,
    /// The name of the role.
    pub word: String,
    /// The shape in which a node of this role is drawn; `None` for nodes that are down.
    pub shape: Option<RoleShape>,
    /// How many nodes.
    pub count: u32,
}

impl SwarmSession {
    /// The protocol's id.
    #[must_use]
    pub fn protocol(&self) -> &'static str {
        self.run.about().id
    }

    /// The title of the scenario.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.scenario.title
    }

    /// How many nodes have each role in the slice that is shown. The last entry counts those that
    /// are down.
    #[must_use]
    pub fn role_counts(&self) -> Vec<RoleCount> {
        let about = self.run.about();
        let slice = self.counts();
        let roles = (0..).zip(about.roles).zip(slice.roles);
        let role = |((cell, role), count): ((u8, &faultline_kernel::RoleKind), u32)| RoleCount {
            cell,
            word: word(&[about.id, "role", role.id]),
            shape: Some(role.shape),
            count,
        };
        // Before the first slice is played, no node counts as down.
        let known = self.slices().get(self.slice() as usize);
        let count = known.map_or(0, |slice| self.run.down(slice));
        let down = RoleCount { cell: DOWN, word: plain("swarm-down"), shape: None, count };
        roles.map(role).chain([down]).collect()
    }

    /// What a legend calls a role: the same as the legend of the protocol's graph.
    #[must_use]
    pub fn legend_word(&self, role_count: &RoleCount) -> String {
        let role = self.run.about().roles.get(usize::from(role_count.cell));
        role.and_then(|role| say_if_known(&[self.protocol(), "picture-role", role.id], &[]))
            .unwrap_or_else(|| role_count.word.clone())
    }

    /// The counts of the slice that is shown.
    #[must_use]
    pub fn counts(&self) -> SliceCounts {
        self.slices().get(self.slice() as usize).copied().unwrap_or_default()
    }

    /// One entry of [`SwarmSession::role_counts`] in every slice that has been played.
    pub fn counts_over_time(&self, index: usize) -> impl Iterator<Item = u32> {
        let roles = self.run.about().roles.len();
        self.slices().iter().map(move |slice| match index < roles {
            true => slice.roles[index],
            false => self.run.down(slice),
        })
    }

    /// The number of the cycle that is shown, or its time.
    #[must_use]
    pub fn clock_text(&self) -> String {
        match self.run.time_model() {
            TimeModel::Cycles => say("swarm-clock-cycle", &[("number", self.slice().into())]),
            TimeModel::EventDriven => {
                say("swarm-clock-time", &[("seconds", seconds(self.time()).into())])
            }
        }
    }

    /// How many nodes have each role, in a sentence.
    #[must_use]
    pub fn summary(&self) -> String {
        self.summary_of(&self.role_counts())
    }

    pub(super) fn summary_of(&self, role_counts: &[RoleCount]) -> String {
        let part = |role_count: &RoleCount| {
            let arguments =
                [("role", role_count.word.as_str().into()), count_argument(role_count.count)];
            say("swarm-part", &arguments)
        };
        let present = role_counts.iter().filter(|role_count| role_count.count > 0);
        let parts = present.map(part).collect::<Vec<_>>().join("; ");
        say("swarm-summary", &[("clock", self.clock_text().into()), ("parts", parts.into())])
    }

    /// How many messages were sent, delivered and lost in this slice, in a sentence.
    #[must_use]
    pub fn traffic_text(&self) -> String {
        let SliceCounts { sends, deliveries, losses, .. } = self.counts();
        let argument = |name, count: u32| (name, TextArgument::from(group_digits(count.into())));
        let arguments =
            [argument("sent", sends), argument("arrived", deliveries), argument("lost", losses)];
        let traffic =
            say(if self.ended() { "swarm-traffic-end" } else { "swarm-traffic" }, &arguments);
        [&self.clock_text(), ": ", &traffic].concat()
    }

    /// The inputs that act in the slice that is shown, a sentence each.
    #[must_use]
    pub fn input_sentences(&self) -> Vec<String> {
        let here = self.slice();
        let inputs = self.scenario.inputs.iter();
        let now = inputs.filter(|input| self.run.slice_of_input(input.at) == here);
        // There can be thousands of them, and the panel shows a few.
        now.take(3).map(|input| self.input_sentence(&input.input)).collect()
    }

    /// An input as a sentence. A partition has too many nodes to list them.
    pub(super) fn input_sentence(&self, input: &Input) -> String {
        let about = self.run.about();
        let own = match (input, about.requests) {
            (Input::Cut { .. }, _) => Some(plain("swarm-cut")),
            (Input::Request { node, .. }, [kind]) => {
                let node = [("node", node.to_string().into())];
                say_if_known(&[about.id, "journal-request", kind.id], &node)
            }
            _ => None,
        };
        own.unwrap_or_else(|| input_text(about, &NodeNames::default(), input))
    }

    /// The slices in which an input acts.
    pub fn input_slices(&self) -> impl Iterator<Item = u32> {
        let mut slices: Vec<u32> =
            self.scenario.inputs.iter().map(|input| self.run.slice_of_input(input.at)).collect();
        slices.dedup();
        slices.into_iter()
    }

    pub(super) fn next_input_slice(&self, here: u32) -> Option<u32> {
        self.input_slices().find(|slice| *slice > here)
    }

    pub(super) fn previous_input_slice(&self, here: u32) -> Option<u32> {
        self.input_slices().filter(|slice| *slice < here).last()
    }
}

fn count_argument(count: u32) -> (&'static str, TextArgument) {
    ("count", group_digits(count.into()).into())
}

#[cfg(test)]
mod tests {
    #[test]
    fn digits_are_in_groups_of_three() {
        let read = |number| {
            faultline_scenario::base::typography::group_digits(number).replace('\u{202f}', " ")
        };
        assert_eq!([0, 999, 1_000, 1_000_000].map(read), ["0", "999", "1 000", "1 000 000"]);
    }
}
