//! Checks what a node has had at any time so far.

use super::{Stage, fields, logs};
use crate::base::wording::list;
use crate::playing::past::{Held, ROLE, role_value};
use crate::reading::conditions::NodeTest;
use crate::reading::data_tests::{DataTest, data_field};
use faultline_kernel::NodeId;

/// The past of one node.
pub(super) struct Earlier<'a> {
    pub(super) stage: &'a Stage<'a>,
    pub(super) node: NodeId,
    /// Whether only the latest request counts.
    pub(super) is_latest: bool,
}

impl Earlier<'_> {
    /// The fact that the node has passed a test, for each of these peers or for one of them.
    pub(super) fn fact(
        &self,
        test: &NodeTest,
        peers: &[NodeId],
        is_one_enough: bool,
    ) -> Option<String> {
        let stage = self.stage;
        match test {
            NodeTest::Role(role) => {
                self.held(ROLE).find(|held| held.values == [role_value(*role)])?;
                Some(format!(
                    "had the role {} earlier",
                    stage.cast.about().roles[usize::from(*role)].id
                ))
            }
            NodeTest::Field(test) => {
                let fitting = Vec::from_iter(self.held(test.id).filter(|held| {
                    let values = Vec::from_iter(held.values.iter().map(|value| &value.parts[..]));
                    held.values[0].of.is_none_or(|peer| peers.contains(&peer))
                        && fields::is_among(stage, &test.readings, &values)
                }));
                let is_covered = |peer: &NodeId| {
                    *peer == self.node || fitting.iter().any(|it| it.values[0].of == Some(*peer))
                };
                let values = fitting.last()?.values.iter().map(|it| fields::described(stage, it));
                let (id, values) = (test.id.replace('-', " "), list(&Vec::from_iter(values)));
                (is_one_enough || peers.iter().all(is_covered))
                    .then(|| format!("had {id} {values} earlier"))
            }
            NodeTest::Data(DataTest::Variable(key, Some(value))) => {
                let wanted = format!("{key}={value}");
                let mut values = self.held(data_field(stage.cast)?).flat_map(|held| &held.values);
                values.find(|value| fields::written(stage, &value.parts) == wanted)?;
                Some(format!("had {wanted} earlier"))
            }
            NodeTest::Data(DataTest::Entry { command, index, progress }) => {
                let mut entries = (0..).zip(&stage.past.nodes[self.node.index()].entries);
                let (at, _) = entries.find(|(at, seen)| {
                    index.is_none_or(|index| index == *at)
                        && seen.iter().any(|(own, reached)| {
                            reached >= progress && logs::is_called(*own, command)
                        })
                })?;
                Some(format!("did that earlier, with {command} at index {at}"))
            }
            _ => None,
        }
    }

    fn held(&self, field: &'static str) -> impl Iterator<Item = &Held> {
        let past = &self.stage.past;
        past.nodes[self.node.index()].held.iter().filter(move |held| {
            held.field == field && (!self.is_latest || held.request == past.latest_request())
        })
    }
}
