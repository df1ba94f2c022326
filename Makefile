# Worldline. 'make demo' and 'make test' are all a newcomer needs.

SWIFT ?= swift
WORLDLINE = .build/release/worldline
TOOLCHAIN = $(shell SWIFT="$(SWIFT)" .ci/toolchain 2>/dev/null)
# Where the toolchain can, the program carries its Swift libraries: it starts faster and runs where there is no Swift.
STATIC = $(if $(wildcard $(TOOLCHAIN)/lib/swift_static),--static-swift-stdlib $(if $(wildcard $(TOOLCHAIN)/bin/ld.lld),$(SMALL)))
# A fifth less: docs/decisions/the-program-is-linked-small.md says what each of these gains.
SMALL = $(addprefix -Xswiftc ,-Xfrontend -function-sections -Xfrontend -internalize-at-link -use-ld=lld -Xclang-linker -no-pie) \
	$(addprefix -Xlinker ,--icf=all --no-export-dynamic -z nostart-stop-gc)
# Warnings are errors here and not in the manifest, so that the package can be depended on.
STRICT = -Xswiftc -warnings-as-errors
# Debug information makes a build slower. Only `make dist` has it, for a file of its own.
SYMBOLS = none
# More jobs than there are processors: a module that others wait for does not have to wait for a job.
JOBS = -j $(shell expr $$(getconf _NPROCESSORS_ONLN) + 3)
RELEASE = -c release $(STRICT) $(JOBS) -debug-info-format $(SYMBOLS)
DEMO = demo
BUILD = SWIFT="$(SWIFT)" .ci/swift build .build $(RELEASE) $(STATIC)
# The tests draw thousands of runs, which needs an optimised library. They have a folder of their own, since the program is built
# without what they need, and leave nothing in the user's cache of notes.
TEST = WORLDLINE_CACHE= SWIFT="$(SWIFT)" .ci/swift test .build-tests -Xswiftc -enable-testing --disable-xctest $(RELEASE)

.DEFAULT_GOAL := help
.PHONY: help setup build demo install dist distcheck release test soak fuzz mutate gallery science reference docs api lint format bench clean

help: ## Say what can be made
	@awk -F ':.*## ' '/^[a-z]+:.*## / { printf "  make %-9s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

setup: ## Install missing system packages (cairo, pango, other libraries, the font Inter)
	@.ci/setup

build: setup ## Build the release binary, .build/release/worldline
	@$(BUILD) --product worldline

demo: build ## Simulate a split vote, import a real etcd log, draw both
	@mkdir -p $(DEMO)
	@$(WORLDLINE) run raft-split-vote -o $(DEMO)/split-vote.png -o $(DEMO)/split-vote.svg
	@$(WORLDLINE) run raft-lost-vote -o $(DEMO)/lost-vote.png
	@$(WORLDLINE) run raft-minority-partition -o $(DEMO)/partition.png -o $(DEMO)/partition.pdf
	@$(WORLDLINE) import etcd examples/etcd/3n-leader-kill -o $(DEMO)/etcd-leader-kill.jsonl --quiet
	@$(WORLDLINE) draw $(DEMO)/etcd-leader-kill.jsonl -o $(DEMO)/etcd-leader-kill.png -o $(DEMO)/etcd-leader-kill.svg
	@$(WORLDLINE) draw $(DEMO)/etcd-leader-kill.jsonl --around election --theme dark -o $(DEMO)/etcd-election-dark.png
	@echo
	@echo "Open these:"
	@echo "  $(DEMO)/split-vote.png          a simulated Raft election whose votes split"
	@echo "  $(DEMO)/lost-vote.png           the same with one vote lost on its way"
	@echo "  $(DEMO)/partition.png           a node that was cut off comes back with a higher term"
	@echo "  $(DEMO)/etcd-leader-kill.png    a real etcd cluster whose leader is killed, from its logs"
	@echo "  $(DEMO)/etcd-election-dark.png  its election, enlarged"
	@echo "Next: $(WORLDLINE) list"

install: build ## Put program, manual page, completions and examples below PREFIX=/usr/local
	@PREFIX="$(PREFIX)" packaging/install

dist: SYMBOLS = dwarf
dist: build ## Pack the program into dist/: an archive, a Homebrew formula and, on Debian, a .deb
	@packaging/make-dist

distcheck: dist ## Install and use what is packed, in fresh Debian trees; needs root and debootstrap
	@packaging/check-dist

release: ## Check what a release needs, and tag it
	@packaging/release

test: setup ## Run all tests
	@$(TEST)

soak: setup ## Try 100,000 drawn runs of every protocol, 10,000 pictures, 50,000 command lines, made-up bytes
	@WORLDLINE_SEEDS=$${WORLDLINE_SEEDS:-100000} WORLDLINE_STORMS=$${WORLDLINE_STORMS:-10000} \
		WORLDLINE_SWARMS=$${WORLDLINE_SWARMS:-10000} WORLDLINE_DAYS=$${WORLDLINE_DAYS:-365} \
		WORLDLINE_MUTANTS=$${WORLDLINE_MUTANTS:-50000} WORLDLINE_KILLS=$${WORLDLINE_KILLS:-182} $(TEST) \
		--filter "SwarmTests|LinearizableTests|AgreementTests|CatchTests|TruthTests|pictures of storms|YearTests|MutantTests|StoppedProgramTests"
	@$(MAKE) --no-print-directory fuzz SECONDS=60

fuzz: setup ## Feed every reader with made-up bytes, for SECONDS=60 each
	@WORLDLINE_FUZZ=1 .ci/quiet $(SWIFT) build -c release --product Fuzz --scratch-path .build-fuzz \
		-Xswiftc -sanitize=fuzzer -Xswiftc -parse-as-library -Xswiftc -use-ld=lld
	@Fuzz/run $(or $(SECONDS),60)

gallery: build ## Draw the pictures of output/ and of the notes again, and many more into pictures/
	@$(WORLDLINE) gallery examples/gallery.txt -o output
	@$(WORLDLINE) gallery examples/more-pictures.txt -o pictures
	@$(WORLDLINE) gallery examples/gallery.txt examples/more-pictures.txt --scenes output/scenes.txt
	@$(WORLDLINE) gallery examples/any-run.txt -o pictures/any-run
	@$(WORLDLINE) gallery examples/any-run.txt --sheet output/any-run.png
	@$(WORLDLINE) report examples/etcd/3n-leader-kill -o output/reports/leader-kill.md
	@$(WORLDLINE) report examples/etcd/3n-leader-partition -o output/reports/leader-partition.md
	@$(WORLDLINE) redraw output/science-*.png
	@$(WORLDLINE) notes --all examples/notes/*.md docs/why-consensus-is-harder.md

mutate: setup ## Change COUNT=20 places of MODULE=Facts, and see which changes no test notices; AGAIN=1 with new tests
	@Mutation/run $(if $(AGAIN),again,"$(or $(MODULE),Facts)" $(or $(COUNT),20) $(or $(SEED),1))

reference: build ## Write docs/reference and the schema of scenario files from the program
	@$(WORLDLINE) reference docs

docs: build ## Write the documentation of the library into .build-docs/site; fail on a broken link and on a gap
	@packaging/public-interface --undocumented
	@packaging/library-docs

api: build ## Say what the public interface has gained, changed and lost since the last release
	@packaging/public-interface

science: build ## Compare with published numbers: output/science.md
	@$(WORLDLINE) science --palette -o output/science.md || [ $$? -eq 1 ]

lint: ## Check the formatting of all Swift files
	@$(SWIFT) format lint --strict --recursive --parallel Package.swift Sources Tests Benchmarks Fuzz Mutation examples packaging

format: ## Format all Swift files
	@$(SWIFT) format --in-place --recursive --parallel Package.swift Sources Tests Benchmarks Fuzz Mutation examples packaging

bench: setup ## Measure speed against its goals; BEFORE=FOLDER of another build, LARGE=1 for runs of 20 GB
	@$(BUILD)
	@BUILT=1 Benchmarks/compare-plain-c.sh
	@$(WORLDLINE) run raft-minority-partition -o .build/story.txt
	@BUILT=1 Benchmarks/compare-plain-c.sh .build/story.txt $(WORLDLINE) run raft-minority-partition -o
	@python3 Benchmarks/goals.py .build/release $(if $(BEFORE),--before "$(BEFORE)") $(if $(LARGE),--large)

clean: ## Remove what was built
	@rm -rf .build .build-tests .build-fuzz .build-docs .build-mutants dist $(DEMO)
