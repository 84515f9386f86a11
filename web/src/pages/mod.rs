//! The page of a run and the page of a swarm. Each holds its state, carries out the actions,
//! and gives way to the other for a scenario of the other kind. Only `main.rs` knows them.

mod first_paint;
mod left_runs;
mod listen;
pub(crate) mod open_from_address;
mod page;
mod page_turn;
mod run_page;
mod swarm;
mod way_back;
