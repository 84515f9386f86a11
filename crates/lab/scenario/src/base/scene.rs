//! The scene of a moment, which the layout defines.
