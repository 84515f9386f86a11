//! Compiles the texts of exported files.

fn main() {
    faultline_catalogue::words::compile("export.txt", &["src/export/en.ftl"]);
}
