//! Translations of Faultline.
//!
//! The build script collects the English texts of the repository. Translators work on them in PO
//! files, which are compiled into one [`Pack`] for each language. The lab asks the pack for each
//! text that it shows. A translation is found by a digest of its English text, so when that text
//! changes, the English is shown until the translation has been renewed.

#![forbid(unsafe_code)]

#[cfg(not(target_family = "wasm"))]
pub mod charset;
#[cfg(not(target_family = "wasm"))]
pub mod compile;
#[cfg(not(target_family = "wasm"))]
pub mod english;
mod key;
pub mod message_format;
mod pack;
mod pack_entries;
pub mod po;
mod po_parser;
pub mod progress;
pub mod prose;
pub mod story;
pub mod tag;

pub use pack::Pack;
pub use pack_entries::pack_appendix;

/// The pack of Spanish.
pub const SPANISH: &str = include_str!(concat!(env!("OUT_DIR"), "/es.pack"));
/// The pack of Simplified Chinese.
pub const CHINESE: &str = include_str!(concat!(env!("OUT_DIR"), "/zh-Hans.pack"));

/// The pack that comes with Faultline for a tag such as `es-MX` or `zh`.
#[must_use]
pub fn shipped(tag: &str) -> Option<&'static str> {
    match tag.split(['-', '_', '.', '@']).next()?.to_ascii_lowercase().as_str() {
        "es" => Some(SPANISH),
        "zh" => Some(CHINESE),
        _ => None,
    }
}
