//! What reading and playing share.

pub(crate) mod fact;
pub(crate) mod lab;
pub(crate) mod limits;
pub(crate) mod phrasebook;
pub(crate) mod plan;
pub(crate) mod report;
pub(crate) mod vocabulary;
pub(crate) mod wording;
