"""Works out which stacks the commits touch."""
