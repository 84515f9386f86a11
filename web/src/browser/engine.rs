//! The engine that runs a user's program. It is a chunk, with QuickJS's module among its data.

use crate::browser::chunk::chunk;
use faultline_foreign::host::Host;
use std::rc::Rc;

type MakeHost = fn() -> Rc<dyn Host>;

static ENGINE: MakeHost = faultline_engine::host;

chunk!(quickjs, crate::browser::engine::ENGINE, crate::browser::engine::MakeHost);

/// Loads the engine, and gives it to the lab. After an error it can be tried again.
pub(crate) async fn load() -> Result<(), ()> {
    let make = quickjs::load().await.then(quickjs::loaded).flatten().ok_or(())?;
    faultline_code::set_host(*make);
    Ok(())
}
