//! Functions that the first load of the page does without, although some of its code calls them.

use crate::Error;
use std::sync::OnceLock;

/// In a program with chunks, such a function is missing until a chunk has provided it. Its caller
/// must name it only under `cfg!(not(feature = "chunks"))`, or it would be in the first load.
pub(crate) struct Deferred<Argument: ?Sized, Output>(OnceLock<Function<Argument, Output>>);

type Function<Argument, Output> = fn(&Argument) -> Result<Output, Error>;

impl<Argument: ?Sized, Output> Deferred<Argument, Output> {
    pub(crate) const fn missing() -> Self {
        Self(OnceLock::new())
    }

    pub(crate) fn provide(&self, function: Function<Argument, Output>) {
        self.0.get_or_init(|| function);
    }

    pub(crate) fn call(&self, argument: &Argument) -> Result<Output, Error> {
        self.0.get().ok_or_else(|| Error::new("the reader of scenarios is not loaded"))?(argument)
    }
}
