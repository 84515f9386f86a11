//! The interventions that reach into a protocol: damage, and changes of the list of members.

use crate::erased_cx::Recorder;
use crate::node_hardware::Condition;
use crate::world::World;
use faultline_kernel::{Damage, DamageRefusal, NodeId, StoredIn};

impl World {
    /// Checks that this damage is possible now.
    ///
    /// # Errors
    /// Why it would have no effect.
    pub fn check_damage(&self, node: NodeId, damage: &Damage) -> Result<(), DamageRefusal> {
        if node.index() >= self.state.members.len() {
            return Err(DamageRefusal::NoSuchNode);
        }
        self.protocol.copy().damage(node, damage).map(drop)
    }

    /// Whether the protocol lists members, and a node runs that can change the list.
    pub(crate) fn can_change_members(&self) -> bool {
        self.state.listed_members.is_some() && self.first_running().is_some()
    }

    fn first_running(&self) -> Option<NodeId> {
        let mut nodes = self.state.members.iter().map(|member| member.id);
        nodes.find(|node| self.condition(*node) == Condition::Up)
    }

    pub(crate) fn change_members(&mut self, count: u32, event: u32, recorder: &mut Recorder<'_>) {
        let Some(node) = self.first_running() else { return };
        self.handle(node, event, recorder, |protocol, effects| {
            protocol.change_members(count, effects)
        });
    }

    pub(crate) fn damage(
        &mut self,
        node: NodeId,
        damage: &Damage,
        event: u32,
        recorder: &mut Recorder<'_>,
    ) {
        let Ok(stored_in) = self.protocol.damage(node, damage) else { return };
        match (stored_in, self.condition(node)) {
            (StoredIn::Disk, Condition::Up | Condition::Paused) => {
                self.crash(node, event, recorder);
                self.boot(node, event, recorder);
            }
            (StoredIn::Memory, Condition::Up) => {
                self.handle(node, event, recorder, |protocol, effects| {
                    protocol.on_damaged(effects)
                });
            }
            _ => self.check_properties(node, event, recorder),
        }
    }
}
