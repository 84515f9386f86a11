# The texts of the playground.
