//! What the editor says about lines: at each of them, and in one sentence below the text.

use crate::base::words;
use faultline_script::{Remark, RemarkKind};
use serde_json::Value;

/// The remarks as `web/editor/script-remarks.js` takes them. An error in the line that is being
/// `typed` is shown as advice.
pub(super) fn to_json(remarks: &[Remark], typed: Option<usize>) -> String {
    let written = remarks.iter().map(|remark| {
        let kind = match remark.kind {
            RemarkKind::Holds => "holds",
            RemarkKind::Warning => "warning",
            RemarkKind::Fails => "fails",
            RemarkKind::Error if typed == Some(remark.line) => "unfinished",
            RemarkKind::Error => "error",
        };
        let spoken = [&*summary(remark), " ", &remark.text].concat();
        let Remark { line, text, .. } = remark;
        serde_json::json!({ "line": line, "kind": kind, "text": text, "spoken": spoken })
    });
    Value::Array(written.collect()).to_string()
}

/// The first error, or else the first line that does not hold.
pub(super) fn worst(remarks: &[Remark]) -> Option<&Remark> {
    let first = |kind| remarks.iter().find(|remark| remark.kind == kind);
    first(RemarkKind::Error).or_else(|| first(RemarkKind::Fails))
}

/// The line and the kind of a remark, as a sentence.
pub(super) fn summary(remark: &Remark) -> String {
    let id = match remark.kind {
        RemarkKind::Holds => "page-script-line-holds",
        RemarkKind::Warning => "page-script-line-warning",
        RemarkKind::Fails => "page-script-line-fails",
        RemarkKind::Error => "page-script-line-error",
    };
    words::say(id, &[("line", remark.line.into())])
}
