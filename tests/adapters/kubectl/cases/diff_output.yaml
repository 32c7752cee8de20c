# Cases of test_diff_output.py, by the name of the test.

error_names_location_and_expectation:
- content: "error: it broke\n"
  line: 1
  expected: '''---'''
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n"
  line: 4
  expected: header of a hunk
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n---/tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n"
  line: 2
  expected: '''---'''
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1,1 +1,1 @@\n-a\n+b\n"
  line: 3
  expected: '''+++'''
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n"
  line: 3
  expected: '''+++'''
- content: "Only in /tmp/LIVE-1: a\n"
  line: 1
  expected: '''---'''
- content: "Binary files /tmp/LIVE-1/a and /tmp/MERGED-1/a differ\n"
  line: 1
  expected: '''---'''
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1,2 +1,2 @@\n a\n"
  line: 6
  expected: line of the object
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1 +1 @@\n-a\n-b\n"
  line: 6
  expected: line of the object
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1 +1 @@\n-a\n*b\n"
  line: 6
  expected: line of the object
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1,2 +1 @@\n-a\n+b\n c\n"
  line: 7
  expected: line of the object
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1,3 +1,3 @@\n a\n\n c\n"
  line: 6
  expected: line of the object
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1 +1 @@\n-a\n+b\n@@ -9 +9 @@\n-a\n+b\n"
  line: 7
  expected: '''---'''
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -2 +2 @@\n-a\n+b\n"
  line: 4
  expected: from line 1
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1 +2 @@\n-a\n+b\n"
  line: 4
  expected: from line 1
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -0,0 +2 @@\n+b\n"
  line: 4
  expected: from line 1
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1,0 +1 @@\n+b\n"
  line: 4
  expected: from line 1
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -a +1 @@\n+b\n"
  line: 4
  expected: header of a hunk
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ @@\n"
  line: 4
  expected: header of a hunk
- content: "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n@@ -1 +1 @@\n-a\n+b\nand more\n"
  line: 7
  expected: '''---'''
