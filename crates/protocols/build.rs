//! With the feature `selection`, leaves out the modules of the protocols that are not selected.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(left_out, values(any()))");
    #[cfg(feature = "selection")]
    for entry in faultline_catalogue::Catalogue::for_build_script(".".as_ref()).left_out() {
        println!("cargo::rustc-cfg=left_out=\"{}\"", entry.id);
    }
}
