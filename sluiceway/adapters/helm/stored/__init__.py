"""What helm stored of a release, and the ways out of one that it refuses."""
