//! Swarms: that they are equal to worlds, their sessions, and the numbers of rumours in them.
//! It never knows the other groups.

mod rumour_swarm;
mod spread;
mod swarm_equals_world;
mod swarm_session;
mod partitions;
mod playground;
