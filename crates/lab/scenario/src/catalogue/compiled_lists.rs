//! Lists that the build script compiles from the protocols' folders, for the crates that show them.

/// The goals of the playgrounds: in each line the protocol, the id and the text.
pub fn goals() -> &'static str {
    include_str!(concat!(env!("OUT_DIR"), "/goals.txt"))
}

/// The lists of each `guidance.toml`: in each line the protocol, the table, the key and the items.
pub fn guidance() -> &'static str {
    include_str!(concat!(env!("OUT_DIR"), "/guidance.txt"))
}

/// The exercises: in each line the name and the file as JSON.
pub fn exercises() -> &'static str {
    include_str!(concat!(env!("OUT_DIR"), "/exercises.txt"))
}
